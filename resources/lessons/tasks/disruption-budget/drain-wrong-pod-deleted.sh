kubectl cordon node01
kubectl delete pods -l component=ledger
kubectl drain node01 --ignore-daemonsets --delete-emptydir-data
