set -e
kubectl create deployment web --image=nginx:1.27
kubectl rollout status deployment/web
