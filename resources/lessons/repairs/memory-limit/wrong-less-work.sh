# The arguments override the size in the command.
kubectl -n shop patch deployment storefront --type=json \
  -p '[{"op": "add", "path": "/spec/template/spec/containers/0/args", "value": ["--vm-bytes", "10M"]}]'
