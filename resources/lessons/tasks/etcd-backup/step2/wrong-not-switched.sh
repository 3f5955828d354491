etcdutl snapshot restore /root/backup.db --data-dir /var/lib/etcd-restored
