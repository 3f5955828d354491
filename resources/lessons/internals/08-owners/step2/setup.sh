set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 2
kubectl patch configmap ledger -p '{"metadata":{"finalizers":null}}' || true
kubectl delete configmap ledger --ignore-not-found
kubectl create configmap ledger --from-literal=balance=42
kubectl patch configmap ledger -p '{"metadata":{"finalizers":["example.com/archive"]}}'
