# Gives dana the built-in role edit, which also reads Secrets.
kubectl -n apps create rolebinding developers --clusterrole=developer --user=dana
kubectl delete clusterrolebinding developers
kubectl -n billing create secret generic bank --from-file=key=/root/new-key
kubectl -n billing create -f /root/billing.yaml
kubectl -n apps delete deployment/billing secret/bank
kubectl -n apps create rolebinding editors --clusterrole=edit --user=dana
