# The new directory is not mounted in the container, so etcd starts empty.
sed -i 's,--data-dir=/var/lib/etcd$,--data-dir=/var/lib/etcd-restored,' /etc/kubernetes/manifests/etcd.yaml
