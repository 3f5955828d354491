pki=/etc/kubernetes/pki/etcd
kubectl -n kube-system exec etcd-controlplane -- \
  etcdctl --cacert $pki/ca.crt --cert $pki/server.crt --key $pki/server.key snapshot save /var/lib/etcd/backup.db
mv /var/lib/etcd/backup.db /root/backup.db
