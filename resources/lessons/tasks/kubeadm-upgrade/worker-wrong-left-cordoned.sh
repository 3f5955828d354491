set -e
kubectl drain node01 --ignore-daemonsets --delete-emptydir-data
ssh node01 '
set -e
apt-get update
apt-mark unhold kubeadm kubelet
apt-get install -y kubeadm=1.36.3-1.1 kubelet=1.36.3-1.1
apt-mark hold kubeadm kubelet
kubeadm upgrade node
systemctl daemon-reload
systemctl restart kubelet
'
