set -e
. /opt/orrery/lesson.sh
eventually etcdctl endpoint health --cluster
ssh controlplane-3 mv /etc/kubernetes/manifests/etcd.yaml /root/
eventually not prints . ssh controlplane-3 crictl ps -q --name etcd
eventually etcdctl endpoint health
eventually etcdctl member remove "$(etcdctl member list | grep controlplane-3 | cut -d, -f1)"
ssh controlplane-3 rm -rf /var/lib/etcd/member
