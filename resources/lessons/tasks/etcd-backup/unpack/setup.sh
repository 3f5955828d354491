set -e
kubectl delete namespace orders
