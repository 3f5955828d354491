timeout 8 etcd --data-dir=/var/lib/etcd; ls /var/lib/etcd
