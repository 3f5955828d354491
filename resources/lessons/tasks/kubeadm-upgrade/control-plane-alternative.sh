kubeadm upgrade plan
echo y | sudo kubeadm upgrade apply 1.37.0
