new-cert controllers /CN=operator/O=system:masters
new-kubeconfig controllers
systemctl restart kube-controller-manager
