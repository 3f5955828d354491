kubectl apply -f grant.yaml --dry-run=server
