kubectl patch deployment web -p '{"spec":{"minReadySeconds":5},"status":{"replicas":3}}'
