set -e
kubectl create namespace payments
kubectl apply -f /root/worker.yaml
kubectl -n payments rollout status deployment/worker
