# Logs are a subresource, which a rule for "pods" does not cover.
kubectl -n billing create role pod-reader --verb=get,list --resource=pods,pods/log
# The user's name is the CN of the certificate.
kubectl -n billing create rolebinding auditor --role=pod-reader --user=auditor
