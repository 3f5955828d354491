kubectl delete hello || true
