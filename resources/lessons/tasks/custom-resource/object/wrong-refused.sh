sed -i 's|GROUP/VERSION|ops.example.com/v1|; s/KIND/Backup/' backup.yaml
kubectl apply -f backup.yaml || true
