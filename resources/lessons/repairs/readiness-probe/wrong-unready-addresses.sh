# The Service ignores readiness.
kubectl -n shop patch deployment storefront --type=json \
  -p '[{"op": "replace", "path": "/spec/template/spec/containers/0/readinessProbe/httpGet/port", "value": 80}]'
kubectl -n shop patch service storefront -p '{"spec": {"publishNotReadyAddresses": true}}'
