kubectl debug api --image=busybox -c tools -- sleep 3600
sleep 10
kubectl exec api -c tools -- cat /proc/1/root/data/build > /root/build.txt || true
