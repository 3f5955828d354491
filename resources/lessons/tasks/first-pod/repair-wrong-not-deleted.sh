kubectl run cache --image=redsi:7
kubectl run cache --image=redis:7 || true
