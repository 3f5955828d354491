ssh controlplane-3 mv /root/etcd.yaml /etc/kubernetes/manifest
