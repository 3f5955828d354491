set -e
kubectl cordon node03 node04
kubectl apply -f web.yaml
kubectl rollout status deployment/web
kubectl uncordon node03 node04
