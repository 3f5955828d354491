kubeadm init
