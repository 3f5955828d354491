set -e
kubectl run client --image=busybox -- sleep infinity
kubectl wait --for=condition=Ready pod/client
