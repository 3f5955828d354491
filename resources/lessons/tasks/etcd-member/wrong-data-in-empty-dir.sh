# Keeps the data in an emptyDir, so the member is lost with its pod.
set -e
e='etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key'
for i in $(seq 20); do $e member add controlplane-3 --peer-urls=https://192.168.64.12:2380 > /tmp/added && break; sleep 3; done
cluster=$(grep '^ETCD_INITIAL_CLUSTER=' /tmp/added | cut -d'"' -f2)
ssh controlplane-3 cat /root/etcd.yaml | grep -v -- --initial-cluster-state |
  sed "s|^\( *\)- --initial-cluster=.*|\1- --initial-cluster=$cluster\n\1- --initial-cluster-state=existing|" > /tmp/etcd.yaml
kubectl patch --local -f /tmp/etcd.yaml -o yaml -p '{"spec":{"volumes":[{"name":"etcd-data","hostPath":null,"emptyDir":{}}]}}' > /tmp/new.yaml
mv /tmp/new.yaml /tmp/etcd.yaml
scp /tmp/etcd.yaml controlplane-3:/etc/kubernetes/manifests/etcd.yaml
