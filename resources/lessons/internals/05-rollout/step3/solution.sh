kubectl set image deployment/web nginx=nginx:1.277
for move in 1 2 3; do orrery-debug step deployment-controller; sleep 2; done
kubectl get replicasets
