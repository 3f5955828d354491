set -e
eval "$(etcdctl member add controlplane-3 --learner --peer-urls=https://192.168.64.12:2380 | grep ^ETCD_)"
ssh controlplane-3 cat /root/etcd.yaml | sed -e '/--initial-cluster-state/d' \
  -e "s|^\(.*\)--initial-cluster=.*|\1--initial-cluster=$ETCD_INITIAL_CLUSTER\n\1--initial-cluster-state=existing|" \
  > etcd.yaml
scp etcd.yaml controlplane-3:/etc/kubernetes/manifests/
