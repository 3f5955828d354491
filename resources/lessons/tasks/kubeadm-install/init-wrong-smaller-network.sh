set -e
kubeadm init --pod-network-cidr=10.244.0.0/20
mkdir -p ~/.kube
cp /etc/kubernetes/admin.conf ~/.kube/config
