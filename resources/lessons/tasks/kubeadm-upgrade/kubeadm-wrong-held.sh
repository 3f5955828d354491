sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
apt-get update
apt-get install -y kubeadm=1.37.0-1.1 || true
