kubectl -n shop patch deployment storefront --type=json \
  -p '[{"op": "add", "path": "/spec/template/spec/containers/0/livenessProbe/initialDelaySeconds", "value": 30}]'
