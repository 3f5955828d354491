kubectl patch pod heap --subresource=resize --type=json \
  -p '[{"op": "replace", "path": "/spec/containers/0/resources/limits/memory", "value": "128Mi"}]'
