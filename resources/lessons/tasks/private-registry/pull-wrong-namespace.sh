kubectl create secret docker-registry registry-login \
  --docker-server=localhost:5001 --docker-username=orrery --docker-password=orrery-password
kubectl -n billing patch deployment invoices \
  -p '{"spec":{"template":{"spec":{"imagePullSecrets":[{"name":"registry-login"}]}}}}'
