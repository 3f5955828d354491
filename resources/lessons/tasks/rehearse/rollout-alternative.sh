set -e
kubectl patch deployment web -p '{"spec": {"template": {"spec": {"containers": [{"name": "web",
  "lifecycle": {"preStop": {"exec": {"command": ["sleep", "10"]}}}}]}}}}'
kubectl rollout status deployment/web
