apt-get update
apt-mark unhold kubeadm
apt-get install -y kubeadm
