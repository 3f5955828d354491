kubectl set image deployment/web nginx=nginx:1.27
orrery-debug step deployment-controller
kubectl get replicasets,pods
