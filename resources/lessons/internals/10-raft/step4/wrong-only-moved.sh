etcdctl move-leader $(etcdctl member list | grep controlplane-3 | cut -d, -f1)
