kubectl -n billing create role pod-reader --verb=get,list --resource=pods
kubectl -n billing create rolebinding auditor --role=pod-reader --user=auditor
