kubectl -n shop patch deployment storefront -p '{"spec": {"template": {"metadata": {"labels": {"tier": "front"}}}}}'
kubectl -n shop patch service storefront --type=json \
  -p '[{"op": "replace", "path": "/spec/selector", "value": {"tier": "front"}}]'
