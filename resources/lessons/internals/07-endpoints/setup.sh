set -e
kubectl create service clusterip web --tcp=80 --clusterip=10.96.0.80
# Keeps the cluster's own start out of the held queue.
kubectl -n kube-system wait --for=condition=Available deployments --all --timeout=120s
