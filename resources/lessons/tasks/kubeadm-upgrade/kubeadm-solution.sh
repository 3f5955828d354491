set -e
# Each minor version has its own package repository.
sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
apt-get update
apt-mark unhold kubeadm
apt-get install -y kubeadm=1.37.0-1.1
apt-mark hold kubeadm
