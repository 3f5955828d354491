kubectl delete pod docs
kubectl run docs --image=nginx
