sed -i 's/plural: caches/&\n    shortNames: [ch]/' crd.yaml
kubectl apply -f crd.yaml
