ssh controlplane-3 cp /root/etcd.yaml /etc/kubernetes/manifests/
