sed -i 's/type: string/&, default: lru/' crd.yaml
kubectl apply -f crd.yaml
