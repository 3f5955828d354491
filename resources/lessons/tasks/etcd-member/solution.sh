# Announce the member first: the others refuse a peer that they do not know.
etcdctl member add controlplane-3 --peer-urls=https://192.168.64.12:2380
peers=controlplane=https://192.168.64.10:2380
peers+=,controlplane-2=https://192.168.64.11:2380
peers+=,controlplane-3=https://192.168.64.12:2380
# With the state "existing", an empty member joins these peers instead of founding a cluster.
scp controlplane-3:/root/etcd.yaml /tmp/etcd.yaml
sed -i -e '/--initial-cluster-state/d' \
  -e "s|^\(.*\)--initial-cluster=.*|\1--initial-cluster=$peers\n\1--initial-cluster-state=existing|" /tmp/etcd.yaml
# The kubelet starts whatever is in this directory.
scp /tmp/etcd.yaml controlplane-3:/etc/kubernetes/manifests/etcd.yaml
