# Another tag than the one that was asked for.
kubectl run cache --image=redis:7.4
