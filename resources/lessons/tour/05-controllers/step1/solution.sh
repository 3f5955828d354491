cat nginx-deployment.yaml
kubectl apply -f nginx-deployment.yaml
echo replicaset > ~/answer
