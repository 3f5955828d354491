# This only writes a new data directory. The two last flags make controllers drop their caches.
etcdutl snapshot restore /root/backup.db --data-dir /var/lib/etcd-restored \
  --bump-revision 1000000000 --mark-compacted
# Mount that directory in place of the old one. The kubelet sees the change and restarts etcd.
sed -i 's,path: /var/lib/etcd$,path: /var/lib/etcd-restored,' /etc/kubernetes/manifests/etcd.yaml
