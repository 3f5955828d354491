kubectl delete poddisruptionbudget ledger
kubectl drain node01 --ignore-daemonsets --delete-emptydir-data
