new-cert scheduler /CN=scheduler
new-kubeconfig scheduler
systemctl enable --now kube-scheduler
