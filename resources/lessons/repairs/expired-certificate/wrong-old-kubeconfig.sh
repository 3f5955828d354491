kubeadm certs renew all
crictl stop $(crictl ps -q --name 'kube-apiserver|kube-controller-manager|kube-scheduler')
