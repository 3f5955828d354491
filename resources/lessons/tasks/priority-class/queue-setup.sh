set -e
kubectl create deployment reports --image=nginx --dry-run=client -o json |
  jq '.spec.template.spec.containers[0].resources.requests.cpu = "1100m"' | kubectl create -f -
