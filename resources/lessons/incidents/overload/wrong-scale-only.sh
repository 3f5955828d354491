# The autoscaler returns to its maximum.
kubectl -n shop scale deployment search --replicas=8
