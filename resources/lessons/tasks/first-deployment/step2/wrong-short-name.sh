kubectl delete pod api || true
