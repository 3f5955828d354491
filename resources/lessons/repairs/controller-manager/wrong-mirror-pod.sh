# Deleting a mirror pod does not change the static pod behind it.
kubectl -n kube-system delete pod kube-controller-manager-controlplane --ignore-not-found --wait=false
