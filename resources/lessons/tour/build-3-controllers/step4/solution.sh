new-kubeconfig controllers
systemctl restart kube-controller-manager
