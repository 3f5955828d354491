sed -i '/hostPID:/d; /privileged:/d' status.yaml
kubectl apply -f status.yaml
