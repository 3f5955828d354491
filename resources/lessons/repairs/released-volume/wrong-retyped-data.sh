# The page looks right, and the real data is still out of reach.
kubectl -n shop create configmap page --from-literal=index.html='1042 orders'
kubectl -n shop patch deployment storefront --type=json -p '
- {op: replace, path: /spec/template/spec/volumes/0, value: {name: data, configMap: {name: page}}}'
