kubeadm upgrade plan
