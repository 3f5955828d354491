kubectl describe pod hello
kubectl delete pod hello
