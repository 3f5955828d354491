etcdctl snapshot save /root/backup.db
etcdutl snapshot restore /root/backup.db --data-dir /var/lib/etcd-restored
