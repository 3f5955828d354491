printf '       env:\n        - name: MODE\n          value: practice\n' >> cache.yaml
kubectl apply -f cache.yaml || true
