# No request is lost, until a storefront pod restarts.
kubectl -n shop patch networkpolicy storefront --type=json \
  -p '[{"op": "replace", "path": "/spec/egress/0/ports", "value": [{"port": "http"}]}]'
kubectl -n shop patch networkpolicy catalog --type=json \
  -p '[{"op": "replace", "path": "/spec/ingress/0/ports", "value": [{"port": "http"}]}]'
