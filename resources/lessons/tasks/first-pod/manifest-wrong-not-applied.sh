kubectl run cache --image=redis:7
kubectl run cache --image=redis:7 --env=MODE=practice --dry-run=client -o yaml > /root/cache.yaml
kubectl delete pod web
