# --upload-certs stores the CAs in an encrypted Secret, for the other control-plane nodes.
kubeadm init --control-plane-endpoint=192.168.64.5:6443 --pod-network-cidr=10.244.0.0/16 --upload-certs
