kubectl run cache --image=redis:7 --env=MODE=practice --dry-run=client -o yaml > cache.yaml
kubectl create -f cache.yaml
