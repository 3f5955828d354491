set -e
# Cordon first, so that the second replica starts on the other node.
kubectl cordon node01
kubectl scale deployment ledger --replicas=2
# Retries each refused eviction until a replacement is ready.
kubectl drain node01 --ignore-daemonsets --delete-emptydir-data
