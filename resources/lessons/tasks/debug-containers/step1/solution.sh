kubectl debug api --image=busybox -c tools --target=server -- sleep 3600
sleep 10
kubectl exec api -c tools -- cat /proc/1/root/data/build > /root/build.txt
