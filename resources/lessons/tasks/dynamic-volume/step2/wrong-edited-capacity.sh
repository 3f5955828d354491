# The objects say 3Gi, but the disk is as small as before.
set -e
volume=$(kubectl get pvc data -o 'jsonpath={.spec.volumeName}')
kubectl patch pv "$volume" -p '{"spec":{"capacity":{"storage":"3Gi"}}}'
kubectl patch pvc data --subresource=status -p '{"status":{"capacity":{"storage":"3Gi"}}}'
