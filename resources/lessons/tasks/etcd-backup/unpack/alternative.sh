cd /var/lib
etcdutl --data-dir=etcd-restored snapshot restore ~/backup.db
