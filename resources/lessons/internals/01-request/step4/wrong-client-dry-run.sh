kubectl create -f second.yaml --dry-run=client
