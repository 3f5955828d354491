./member.sh start controlplane-3
sleep 5; ETCDCTL_ENDPOINTS=https://192.168.64.12:2379 etcdctl get /colour --consistency=s
