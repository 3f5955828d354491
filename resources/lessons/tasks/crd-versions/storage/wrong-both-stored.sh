sed -i 's/storage: false/storage: true/' crd.yaml
kubectl apply -f crd.yaml || true
