set -e
kubectl cordon node01
kubectl rollout restart deployment/ledger
kubectl rollout status deployment/ledger
kubectl drain node01 --ignore-daemonsets --delete-emptydir-data
