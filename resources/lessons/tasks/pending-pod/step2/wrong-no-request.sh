kubectl delete pod report
kubectl run report --image=nginx:1.27
