kubectl expose deployment web --port=80 --cluster-ip=10.96.0.80
kubectl expose deployment api --port=80 --cluster-ip=10.96.0.80 || true
