set -e
kubectl create namespace shop
kubectl -n shop create deployment api --image=registry.example/shop/api:1.0
kubectl -n shop rollout status deployment/api
