kubectl run cache --image=redsi:7
kubectl run cache2 --image=redis:7
