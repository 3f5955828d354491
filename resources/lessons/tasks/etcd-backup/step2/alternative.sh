. /opt/orrery/lesson.sh
mkdir /root/stopped
mv /etc/kubernetes/manifests/*.yaml /root/stopped/
eventually not prints . crictl ps -q --name 'etcd|kube-apiserver'
mv /var/lib/etcd /var/lib/etcd-old
etcdutl snapshot restore /root/backup.db --data-dir /var/lib/etcd
mv /root/stopped/*.yaml /etc/kubernetes/manifests/
