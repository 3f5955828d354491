# The canary's Service answers, but from the stable pods.
kubectl -n shop set selector service storefront-canary app=storefront,track=stable
kubectl -n shop patch httproute storefront --type=json -p '[
  {"op": "replace", "path": "/spec/rules/0/backendRefs/0/weight", "value": 90},
  {"op": "replace", "path": "/spec/rules/0/backendRefs/1/weight", "value": 10}]'
