# Without -it, the output is in the container's log.
kubectl debug api --image=busybox --target=server -- ls /data
