cat nginx-node-selector.yaml
kubectl apply -f nginx-node-selector.yaml
echo 4 > ~/answer
