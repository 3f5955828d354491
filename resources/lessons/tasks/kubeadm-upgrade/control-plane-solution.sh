set -e
# kubeadm comes first: it cannot upgrade to a version newer than itself.
apt-get update
apt-mark unhold kubeadm
apt-get install -y kubeadm=1.36.3-1.1
apt-mark hold kubeadm
# This replaces the static pods one at a time, then updates kube-proxy and CoreDNS.
kubeadm upgrade apply -y v1.36.3
