kubectl -n billing create secret generic bank --from-file=key=/root/new-key
kubectl -n billing create -f /root/billing.yaml
kubectl -n apps delete deployment/billing secret/bank
