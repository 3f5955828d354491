set -e
# node01 is cordoned, so the second replica starts on the other node.
kubectl scale deployment ledger --replicas=2
# The drain retries the refused eviction until that replica is ready.
kubectl drain node01 --ignore-daemonsets --delete-emptydir-data
