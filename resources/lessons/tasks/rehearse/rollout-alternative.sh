set -e
kubectl patch deployment web -p '{"spec": {"template": {"spec": {"containers": [{"name": "web",
  "startupProbe": {"tcpSocket": {"port": 80}, "periodSeconds": 2, "failureThreshold": 15},
  "lifecycle": {"preStop": {"exec": {"command": ["sleep", "10"]}}}}]}}}}'
kubectl rollout status deployment/web
