kubectl apply -f export.yaml
