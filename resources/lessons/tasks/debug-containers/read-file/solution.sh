kubectl exec api -c tools -- cat /proc/1/root/data/build > /root/build.txt
