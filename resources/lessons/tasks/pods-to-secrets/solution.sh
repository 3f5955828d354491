# Close the namespace before the new key goes in.
kubectl -n apps create rolebinding developers --clusterrole=developer --user=dana
kubectl delete clusterrolebinding developers
kubectl -n billing create secret generic bank --from-file=key=/root/new-key
kubectl -n billing create -f /root/billing.yaml
kubectl -n apps delete deployment/billing secret/bank
