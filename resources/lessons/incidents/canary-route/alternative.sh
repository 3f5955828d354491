# Repairs the canary in place, with a ConfigMap, a new Service and other weights.
kubectl -n shop create configmap canary --from-literal=CURRENCY=EUR
kubectl -n shop set env deployment/storefront-canary --from=configmap/canary
kubectl -n shop delete service storefront-canary
kubectl -n shop expose deployment storefront-canary --port=80 --target-port=8080
kubectl -n shop patch httproute storefront --type=json -p '[
  {"op": "replace", "path": "/spec/rules/0/backendRefs/0/weight", "value": 9},
  {"op": "replace", "path": "/spec/rules/0/backendRefs/1/weight", "value": 1}]'
