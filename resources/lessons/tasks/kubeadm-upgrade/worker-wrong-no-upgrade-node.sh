set -e
kubectl drain node01 --ignore-daemonsets --delete-emptydir-data
ssh node01 '
set -e
apt-get update
apt-get install -y --allow-change-held-packages kubeadm=1.36.3-1.1 kubelet=1.36.3-1.1
echo kubeadm upgrade node
kubeadm upgrade node --dry-run
systemctl restart kubelet
'
kubectl uncordon node01
