kubectl -n billing create secret generic bank --from-file=new-key
kubectl -n billing create -f billing.yaml
