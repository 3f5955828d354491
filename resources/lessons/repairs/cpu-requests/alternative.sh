# A limit without a request is also the request.
kubectl -n shop patch deployment storefront --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/resources, value: {limits: {cpu: "0.1"}}}'
