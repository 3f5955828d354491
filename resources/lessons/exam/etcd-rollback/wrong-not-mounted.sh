# Restores the files, and leaves etcd on its old directory.
etcdctl snapshot save /root/before-restore.db
etcdutl snapshot restore /var/backups/etcd/{{param.backups.right}}.db --data-dir /var/lib/{{param.dir}} \
  --bump-revision 1000000000 --mark-compacted
