. /opt/orrery/lesson.sh
eval "$(etcdctl member add controlplane-3 --learner --peer-urls=https://192.168.64.12:2380 | grep ^ETCD_)"
ssh controlplane-3 cat /root/etcd.yaml |
  peers=--initial-cluster=$ETCD_INITIAL_CLUSTER yq '.spec.containers[0].command |=
    map(select(test("^--initial-cluster(-state)?=") | not))
    + [strenv(peers), "--initial-cluster-state=existing"]' > etcd.yaml
scp etcd.yaml controlplane-3:/etc/kubernetes/manifests/
eventually etcdctl member promote "$(etcdctl member list | grep 192.168.64.12 | cut -d, -f1)"
