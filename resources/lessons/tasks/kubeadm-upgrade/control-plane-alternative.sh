apt update
apt install -y --allow-change-held-packages 'kubeadm=1.36.3-*'
kubeadm upgrade plan
echo y | sudo kubeadm upgrade apply 1.36.3
