set -e
kubectl drain node01 --ignore-daemonsets --delete-emptydir-data
ssh node01 '
set -e
sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
apt-get update
apt-mark unhold kubeadm kubelet
apt-get install -y kubeadm=1.37.0-1.1 kubelet=1.37.0-1.1
apt-mark hold kubeadm kubelet
kubeadm upgrade node
systemctl daemon-reload
systemctl restart kubelet
'
