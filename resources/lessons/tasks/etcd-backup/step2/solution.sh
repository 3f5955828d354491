# Mount the new directory in place of the old one. The kubelet sees the change and restarts etcd.
sed -i 's,path: /var/lib/etcd$,path: /var/lib/etcd-restored,' /etc/kubernetes/manifests/etcd.yaml
