# This only writes a new data directory. The last two flags make controllers drop their caches.
etcdutl snapshot restore /root/backup.db --data-dir /var/lib/etcd-restored \
  --bump-revision 1000000000 --mark-compacted
