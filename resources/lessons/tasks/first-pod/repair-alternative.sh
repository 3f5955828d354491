kubectl run cache --image=redsi:7
kubectl set image pod/cache cache=redis:7
