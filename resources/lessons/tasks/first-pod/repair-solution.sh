kubectl run cache --image=redsi:7
# The name is taken until the broken pod is gone.
kubectl delete pod cache
kubectl run cache --image=redis:7
