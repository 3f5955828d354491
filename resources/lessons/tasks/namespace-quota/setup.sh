set -e
kubectl create namespace sandbox
kubectl -n sandbox create deployment web --image=nginx --replicas=2
kubectl -n sandbox rollout status deployment/web
