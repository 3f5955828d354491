set -e
kubectl create deployment web --image=nginx:1.27 --replicas=2
kubectl create deployment api --image=httpd:2.4 --replicas=2
kubectl run notes --image=nginx:1.27
kubectl run reports --image=nginx:1.27
kubectl rollout status deployment/web
kubectl rollout status deployment/api
