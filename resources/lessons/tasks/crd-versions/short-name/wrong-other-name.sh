sed -i 's/plural: caches/&\n    shortNames: [ca]/' crd.yaml
kubectl apply -f crd.yaml
