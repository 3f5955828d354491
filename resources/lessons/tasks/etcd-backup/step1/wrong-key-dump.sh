etcdctl get /registry/configmaps --prefix > /root/backup.db
