set -e
# Signs new certificates with the existing CAs. It needs no API server.
kubeadm certs renew all
# The kubelet starts the containers again, and they read the new files.
crictl stop $(crictl ps -q --name 'kube-apiserver|kube-controller-manager|kube-scheduler|etcd')
# kubectl's own copy still has the old client certificate.
cp /etc/kubernetes/admin.conf ~/.kube/config
