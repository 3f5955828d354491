kubectl debug api --image=busybox -c list --target=server -- sh -c 'ls -l /data/'
