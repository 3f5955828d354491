sed -i 's/plural: caches/&\n    shortName: ch/' crd.yaml
kubectl apply -f crd.yaml || true
