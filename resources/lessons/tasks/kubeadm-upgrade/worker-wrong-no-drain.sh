ssh node01 '
set -e
apt-get update
apt-get install -y --allow-change-held-packages kubeadm=1.36.3-1.1 kubelet=1.36.3-1.1
kubeadm upgrade node
systemctl restart kubelet
'
