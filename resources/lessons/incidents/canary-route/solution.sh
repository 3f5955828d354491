. /opt/orrery/lesson.sh
# Take the canary out of the route first. Nothing after this costs a request.
kubectl -n shop patch httproute storefront --type=json -p '[
  {"op": "replace", "path": "/spec/rules/0/backendRefs/0/weight", "value": 100},
  {"op": "replace", "path": "/spec/rules/0/backendRefs/1/weight", "value": 0}]'
# Release 2.0 listens on 8080. The name of the port suits both releases.
kubectl -n shop patch service storefront-canary --type=json \
  -p '[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": "http"}]'
# Only now does the second fault show: it answers 500 without its setting.
kubectl -n shop set env deployment/storefront-canary CURRENCY=EUR
kubectl -n shop rollout status deployment/storefront-canary
sleep 5
eventually responds storefront-canary 80 -n shop
# It has answered directly, so give it its share.
kubectl -n shop patch httproute storefront --type=json -p '[
  {"op": "replace", "path": "/spec/rules/0/backendRefs/0/weight", "value": 90},
  {"op": "replace", "path": "/spec/rules/0/backendRefs/1/weight", "value": 10}]'
