sed -i 's/PLURAL/backups/; s/GROUP/ops.example.com/; s/SCOPE/Cluster/; s/KIND/Backup/' crd.yaml
kubectl apply -f crd.yaml
