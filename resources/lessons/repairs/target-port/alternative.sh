# With a named port, the Service need not know the number.
kubectl -n shop patch deployment storefront --type=json \
  -p '[{"op": "add", "path": "/spec/template/spec/containers/0/ports/0/name", "value": "http"}]'
kubectl -n shop delete service storefront
kubectl -n shop expose deployment storefront --port=80 --target-port=http
