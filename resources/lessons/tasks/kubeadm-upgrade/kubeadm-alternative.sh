sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
apt update
apt install -y --allow-change-held-packages 'kubeadm=1.37.0-*'
