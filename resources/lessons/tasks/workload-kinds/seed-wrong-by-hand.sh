kubectl exec store-0 -- redis-cli set schema 1
kubectl create job seed --image=redis:7 --dry-run=client -o json -- echo OK | jq '.spec.backoffLimit = 2' |
  kubectl create -f -
