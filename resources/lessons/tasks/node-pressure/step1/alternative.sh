ssh node01 ': > /var/tmp/core.dump'
kubectl rollout status deployment/web
kubectl delete pods -A --field-selector status.phase=Failed
