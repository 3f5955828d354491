sed -i 's/storage: true/storage: false/' crd.yaml
kubectl apply -f crd.yaml || true
