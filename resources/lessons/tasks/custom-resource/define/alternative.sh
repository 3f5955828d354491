sed 's/PLURAL/backups/; s/GROUP/ops.example.com/; s/SCOPE/Namespaced/; s/KIND/Backup/' crd.yaml | kubectl create -f -
