# Has kubeadm write the manifests and the kubeconfig again.
rm /etc/kubernetes/controller-manager.conf /etc/kubernetes/manifests/kube-controller-manager.yaml
sleep 25
kubeadm init phase kubeconfig controller-manager
kubeadm init phase etcd local
kubeadm init phase control-plane all --pod-network-cidr=10.244.0.0/16
