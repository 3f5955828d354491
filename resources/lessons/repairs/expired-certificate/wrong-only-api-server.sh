kubeadm certs renew all
crictl stop $(crictl ps -q --name kube-apiserver)
cp /etc/kubernetes/admin.conf ~/.kube/config
