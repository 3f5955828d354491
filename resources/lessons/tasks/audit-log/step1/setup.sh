set -e
kubectl create namespace shop
kubectl -n shop create secret generic payment-key --from-literal=key=practice-4471
