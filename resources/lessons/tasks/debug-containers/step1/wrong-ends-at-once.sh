kubectl debug api --image=busybox -c tools --target=server -- ps
