./member.sh stop controlplane-2; etcdctl get /colour 2>&1 | tee read.txt
etcdctl get /colour --consistency=s
