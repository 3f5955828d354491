pod=$(kubectl get pods -l app=web --sort-by=.metadata.creationTimestamp -o name | tail -1)
kubectl exec "$pod" -- mv /usr/share/nginx/html /tmp/html
