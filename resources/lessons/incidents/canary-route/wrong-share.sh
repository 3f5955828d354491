# The canary works, but still gets a third.
kubectl -n shop patch service storefront-canary --type=json \
  -p '[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": "http"}]'
kubectl -n shop set env deployment/storefront-canary CURRENCY=EUR
kubectl -n shop rollout status deployment/storefront-canary
