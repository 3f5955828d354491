sed -i '/replicas:/d' web.yaml
kubectl apply --server-side -f web.yaml
