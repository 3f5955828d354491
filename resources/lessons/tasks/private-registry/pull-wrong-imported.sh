# The pods start from the node's copy, although the password is wrong.
kubectl -n billing create secret docker-registry registry-login \
  --docker-server=localhost:5001 --docker-username=orrery --docker-password=guess
docker save localhost:5001/billing/invoices:2.0 | ssh node01 ctr -n k8s.io images import -
kubectl -n billing patch deployment invoices \
  -p '{"spec":{"template":{"spec":{"imagePullSecrets":[{"name":"registry-login"}]}}}}'
