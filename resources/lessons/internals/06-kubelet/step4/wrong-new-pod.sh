kubectl delete pod web
kubectl run web --image=nginx
