kubectl -n billing patch serviceaccount default -p '{"imagePullSecrets": [{"name": "registry-login"}]}'
kubectl -n billing delete job export
kubectl -n billing create job export --image=busybox -- echo invoices 2.0
