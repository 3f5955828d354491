set -e
kubectl patch deployment web -p '{"spec": {"template": {"spec": {"containers": [{"name": "web",
  "startupProbe": {"tcpSocket": {"port": 80}, "periodSeconds": 2, "failureThreshold": 15}}]}}}}'
kubectl rollout status deployment/web
