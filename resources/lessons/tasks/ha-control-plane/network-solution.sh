kubectl apply -f /root/kube-flannel.yaml
