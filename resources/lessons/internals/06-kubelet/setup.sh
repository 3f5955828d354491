set -e
# Keeps the cluster's own start out of the held queue.
kubectl -n kube-system wait --for=condition=Available deployments --all --timeout=120s
