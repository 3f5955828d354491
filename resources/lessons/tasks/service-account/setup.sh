set -e
kubectl create deployment inventory --image=nginx
kubectl rollout status deployment/inventory
