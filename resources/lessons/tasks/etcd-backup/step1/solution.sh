# On a real node, add --cacert, --cert and --key, with the files in /etc/kubernetes/pki/etcd.
etcdctl snapshot save /root/backup.db
# etcdutl works on files, and needs no running etcd.
etcdutl snapshot status /root/backup.db -w table
