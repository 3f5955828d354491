$(kubeadm token create --print-join-command) || true
