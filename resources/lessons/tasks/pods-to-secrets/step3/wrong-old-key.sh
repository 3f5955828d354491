kubectl -n apps get secret bank -o json | jq '.metadata = {name: "bank"}' | kubectl -n billing create -f -
kubectl -n billing create -f /root/billing.yaml
kubectl -n apps delete deployment/billing secret/bank
