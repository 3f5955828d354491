./member.sh start controlplane-2
etcdctl move-leader $(etcdctl member list | grep controlplane-3 | cut -d, -f1)
