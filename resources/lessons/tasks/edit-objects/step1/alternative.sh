kubectl patch deployment web -p '{"spec":{"replicas":3,"minReadySeconds":5}}'
