kubectl patch deployment web -p '{"spec":{"replicas":3,"template":{"spec":{"minReadySeconds":5}}}}'
