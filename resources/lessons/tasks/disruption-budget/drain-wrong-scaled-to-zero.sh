kubectl scale deployment ledger --replicas=0
kubectl drain node01 --ignore-daemonsets --delete-emptydir-data
kubectl scale deployment ledger --replicas=1
