kubectl debug api --image=busybox -c reader --target=server -- cat /proc/1/root/data/build
sleep 10
kubectl logs api -c reader > build.txt
