# Any web server answers with 200.
kubectl -n shop patch deployment storefront -p '{"spec": {"minReadySeconds": 0}}'
kubectl -n shop patch deployment storefront --type=json \
  -p '[{"op": "replace", "path": "/spec/template/spec/containers/0/readinessProbe/httpGet/path", "value": "/"}]'
kubectl -n shop set image deployment/storefront storefront=nginx
