set -e
join=$(kubeadm token create --print-join-command)
cd /etc/kubernetes/pki
for node in controlplane-3 controlplane-2; do
  ssh $node mkdir -p /etc/kubernetes/pki/etcd
  scp ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key $node:/etc/kubernetes/pki/
  scp etcd/ca.crt etcd/ca.key $node:/etc/kubernetes/pki/etcd/
  ssh $node "$join --control-plane"
done
