# Deleting a static pod's mirror does not stop its container.
kubectl -n kube-system delete pod kube-controller-manager-$(./leader.sh kube-controller-manager)
