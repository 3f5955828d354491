sed -i 's/CREATE/UPDATE/' policy.yaml
kubectl apply -f policy.yaml
