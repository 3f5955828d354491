set -e
kubectl scale deployment blue --replicas=3
kubectl run green-canary --image=nginx -l app=shop,track=blue
