sed -i 's/replicas: 2/replicas: 3/' web.yaml
kubectl apply --server-side -f web.yaml
