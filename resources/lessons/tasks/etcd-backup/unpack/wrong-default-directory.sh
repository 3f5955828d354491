etcdutl snapshot restore /root/backup.db
