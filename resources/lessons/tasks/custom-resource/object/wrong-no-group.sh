sed -i 's|GROUP/VERSION|v1|; s/KIND/Backup/; s/keep: 0/keep: 7/' backup.yaml
kubectl apply -f backup.yaml || true
