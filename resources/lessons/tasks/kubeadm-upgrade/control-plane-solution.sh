set -e
# Each minor version has its own package repository.
sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
apt-get update
# kubeadm comes first: it cannot upgrade to a version newer than itself.
apt-mark unhold kubeadm
apt-get install -y kubeadm=1.37.0-1.1
apt-mark hold kubeadm
# This replaces the static pods one at a time, then updates kube-proxy and CoreDNS.
kubeadm upgrade apply -y v1.37.0
