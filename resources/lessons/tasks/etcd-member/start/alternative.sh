. /opt/orrery/lesson.sh
scp controlplane-3:/root/etcd.yaml .
scp etcd.yaml controlplane-3:/etc/kubernetes/manifests/
eventually etcdctl member promote "$(etcdctl member list | grep 192.168.64.12 | cut -d, -f1)"
