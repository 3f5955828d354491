kubectl -n billing create secret generic bank --from-file=key=/root/new-key
kubectl -n billing create -f /root/billing.yaml
