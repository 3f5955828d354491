kubectl debug pod/api --image busybox:1.36 --target server -- sleep infinity
