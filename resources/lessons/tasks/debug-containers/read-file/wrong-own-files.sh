kubectl exec api -c tools -- cat /data/build > /root/build.txt || true
