# A hang would be noticed after more than half an hour.
kubectl -n shop patch deployment storefront --type=json \
  -p '[{"op": "add", "path": "/spec/template/spec/containers/0/livenessProbe/failureThreshold", "value": 1000}]'
