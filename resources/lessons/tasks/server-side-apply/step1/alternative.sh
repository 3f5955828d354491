yq -i 'del(.spec.replicas)' web.yaml
kubectl apply --server-side --force-conflicts -f - < web.yaml
