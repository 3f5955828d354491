kubectl -n shop delete quota shop
kubectl -n shop set resources deployment catalog --limits=memory=1Gi
