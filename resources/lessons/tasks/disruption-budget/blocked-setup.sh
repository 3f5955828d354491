set -e
. /opt/orrery/lesson.sh
kubectl create poddisruptionbudget ledger --selector=component=ledger --min-available=1
remember poddisruptionbudgets '.items[*].metadata.uid} {.items[*].metadata.generation'
forget_history
