# The kubelet starts whatever is in this directory.
ssh controlplane-3 mv /root/etcd.yaml /etc/kubernetes/manifests/
