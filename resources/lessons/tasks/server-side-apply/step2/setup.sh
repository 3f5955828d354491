set -e
kubectl set image deployment/web nginx=nginx:1.26
kubectl rollout status deployment/web
