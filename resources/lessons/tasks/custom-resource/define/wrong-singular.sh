sed -i 's/PLURAL/backup/; s/GROUP/ops.example.com/; s/SCOPE/Namespaced/; s/KIND/Backup/' crd.yaml
kubectl apply -f crd.yaml
