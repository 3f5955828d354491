sed -i 's/cpu: 100$/cpu: 100m/' report.yaml
kubectl apply -f report.yaml || true
