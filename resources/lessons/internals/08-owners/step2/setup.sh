set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 2
kubectl create configmap ledger --from-literal=balance=42
kubectl patch configmap ledger -p '{"metadata":{"finalizers":["example.com/archive"]}}'
