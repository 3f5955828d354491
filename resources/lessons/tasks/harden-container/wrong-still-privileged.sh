sed -i '/hostPID:/d' status.yaml
kubectl apply -f status.yaml
