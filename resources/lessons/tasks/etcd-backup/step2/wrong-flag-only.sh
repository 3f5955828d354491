# The new directory is not mounted in the container, so etcd starts empty.
etcdutl snapshot restore /root/backup.db --data-dir /var/lib/etcd-restored
sed -i 's,--data-dir=/var/lib/etcd$,--data-dir=/var/lib/etcd-restored,' /etc/kubernetes/manifests/etcd.yaml
