set -e
apt-get update
apt-mark unhold kubeadm
apt-get install -y kubeadm=1.36.3-1.1
apt-mark hold kubeadm
