set -e
kubectl apply -f reports.yaml
# web starts on the node that it has to leave.
kubectl rollout status deployment/reports
kubectl cordon controlplane node01
kubectl create deployment web --image=nginx --replicas=2
kubectl rollout status deployment/web
kubectl uncordon controlplane node01
