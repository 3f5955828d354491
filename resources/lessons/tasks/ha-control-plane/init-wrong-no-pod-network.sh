kubeadm init --control-plane-endpoint=192.168.64.5:6443 --upload-certs
