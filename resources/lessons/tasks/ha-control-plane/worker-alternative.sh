ssh node01 kubeadm join 192.168.64.5:6443 --token "$(kubeadm token create)" --discovery-token-unsafe-skip-ca-verification
