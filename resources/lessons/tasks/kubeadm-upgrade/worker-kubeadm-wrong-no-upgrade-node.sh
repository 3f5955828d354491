set -e
kubectl drain node01 --ignore-daemonsets --delete-emptydir-data
ssh node01 '
set -e
sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
apt-get update
apt-get install -y --allow-change-held-packages kubeadm=1.37.0-1.1 kubelet=1.37.0-1.1
echo kubeadm upgrade node
kubeadm upgrade node --dry-run
systemctl restart kubelet
'
kubectl uncordon node01
