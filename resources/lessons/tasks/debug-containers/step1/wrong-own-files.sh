kubectl debug api --image=busybox -c tools --target=server -- sleep 3600
sleep 10
kubectl exec api -c tools -- cat /data/build > /root/build.txt || true
