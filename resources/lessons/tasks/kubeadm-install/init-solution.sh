set -e
# The controller manager gives each node a part of this range. It must be the one that the CNI plugin expects.
kubeadm init --pod-network-cidr=10.244.0.0/16
# kubectl reads this file by default.
mkdir -p ~/.kube
cp /etc/kubernetes/admin.conf ~/.kube/config
