# Stops etcd first, and uses the new path inside the container too.
ticket=$(kubectl get configmap hotfix -o 'jsonpath={.data.ticket}')
etcdctl snapshot save /tmp/now.db
mv /tmp/now.db /root/before-restore.db
mv /etc/kubernetes/manifests/etcd.yaml /root
while crictl ps -q --name etcd | grep -q .; do sleep 2; done
etcdutl --data-dir=/var/lib/{{param.dir}} snapshot restore --mark-compacted --bump-revision=5000000 \
  /var/backups/etcd/{{param.backups.right}}.db
sed 's,/var/lib/etcd$,/var/lib/{{param.dir}},' /root/etcd.yaml > /etc/kubernetes/manifests/etcd.yaml
until kubectl create configmap hotfix --from-literal=ticket=$ticket --request-timeout=3s; do sleep 5; done
