# Clients keep using port 80. targetPort is where the pods listen.
kubectl -n shop patch service storefront -p '{"spec": {"ports": [{"port": 80, "targetPort": 8080}]}}'
