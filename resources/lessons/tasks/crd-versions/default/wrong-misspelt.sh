sed -i 's/type: string/&, defaults: lru/' crd.yaml
kubectl apply -f crd.yaml || true
