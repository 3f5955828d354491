kubectl run cache --image=redis:7 --dry-run=client -o yaml > /root/cache.yaml
kubectl run cache --image=redis:7 --env=MODE=practice
kubectl delete pod web
