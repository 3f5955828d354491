kubectl -n shop patch service storefront --type=json -p '[{"op": "add", "path": "/spec/ports/0/name", "value": "http"}]'
kubectl -n shop patch ingress storefront --type=json -p '
- {op: replace, path: /spec/ingressClassName, value: nginx}
- {op: replace, path: /spec/rules/0/http/paths/0/backend/service/port, value: {name: http}}'
