kubectl debug api --image=busybox -c tools --target=server -- sleep 3600
