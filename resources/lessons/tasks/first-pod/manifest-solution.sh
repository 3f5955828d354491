# --dry-run=client prints the object instead of sending it.
kubectl run cache --image=redis:7 --env=MODE=practice --dry-run=client -o yaml > /root/cache.yaml
kubectl apply -f /root/cache.yaml
# Nothing recreates a pod that you made yourself.
kubectl delete pod web
