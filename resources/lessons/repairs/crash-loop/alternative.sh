kubectl -n shop create configmap site-v2 \
  --from-literal=default.conf='server { listen 80; location / { return 200 "open for orders"; } }'
kubectl -n shop patch deployment storefront --type=json \
  -p '[{"op": "replace", "path": "/spec/template/spec/volumes/0/configMap/name", "value": "site-v2"}]'
