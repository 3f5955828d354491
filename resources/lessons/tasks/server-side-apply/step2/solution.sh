kubectl apply --server-side --force-conflicts -f web.yaml
