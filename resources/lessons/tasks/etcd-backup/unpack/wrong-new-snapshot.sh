etcdctl snapshot save /root/now.db
etcdutl snapshot restore /root/now.db --data-dir /var/lib/etcd-restored
