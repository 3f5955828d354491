set -e
kubectl cordon node03 node04
kubectl create deployment web --image=nginx --replicas=6
kubectl rollout status deployment/web
kubectl uncordon node03 node04
