set -e
kubeadm init --pod-network-cidr=10.244.0.0/16
mkdir -p ~/.kube
cp /etc/kubernetes/admin.conf ~/.kube/config
kubectl apply -f /root/kube-flannel.yaml
sed -i 's/192.168.64.10:/192.168.64.5:/' ~/.kube/config
