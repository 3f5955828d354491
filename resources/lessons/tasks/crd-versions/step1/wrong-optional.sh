sed -i 's/type: integer/&, minimum: 1, maximum: 8/; s/type: string/&, default: lru/' crd.yaml
kubectl apply -f crd.yaml
