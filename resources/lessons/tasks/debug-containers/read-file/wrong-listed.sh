kubectl exec api -c tools -- ls /proc/1/root/data > /root/build.txt
