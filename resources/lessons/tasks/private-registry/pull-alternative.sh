docker login localhost:5001 -u orrery -p orrery-password
kubectl -n billing create secret generic registry-login --type=kubernetes.io/dockerconfigjson \
  --from-file=.dockerconfigjson=/root/.docker/config.json
