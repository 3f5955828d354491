set -e
. /opt/orrery/lesson.sh
eventually etcdctl member remove "$(etcdctl member list | grep 192.168.64.12 | cut -d, -f1)"
eventually etcdctl member add controlplane-3 --learner --peer-urls=https://192.168.64.12:2380
ssh controlplane-3 mv /root/etcd.yaml /etc/kubernetes/manifests/
