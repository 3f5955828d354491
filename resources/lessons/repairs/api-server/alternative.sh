# etcd also listens on the node's own address.
url=$(sed -n 's/.*--advertise-client-urls=//p' /etc/kubernetes/manifests/etcd.yaml)
sed -i "s|--etcd-servers=.*|--etcd-servers=$url|" /etc/kubernetes/manifests/kube-apiserver.yaml
