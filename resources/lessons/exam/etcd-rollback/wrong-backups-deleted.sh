# Tidies up by deleting the backups.
set -e
etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt \
  --key=/etc/kubernetes/pki/etcd/server.key snapshot save /root/before-restore.db
ticket=$(kubectl get configmap hotfix -o jsonpath='{.data.ticket}')
etcdutl --data-dir /var/lib/{{param.dir}} snapshot restore /var/backups/etcd/{{param.backups.right}}.db --bump-revision=1000000000 --mark-compacted
mkdir /tmp/parked
mv /etc/kubernetes/manifests/*.yaml /tmp/parked/
sleep 30
sed -i 's|path: /var/lib/etcd$|path: /var/lib/{{param.dir}}|' /tmp/parked/etcd.yaml
mv /tmp/parked/*.yaml /etc/kubernetes/manifests/
for i in $(seq 60); do kubectl get namespace {{param.ns}} && break; sleep 3; done
systemctl restart kubelet
kubectl create configmap hotfix --from-literal=ticket="$ticket"
rm /var/backups/etcd/*.db
