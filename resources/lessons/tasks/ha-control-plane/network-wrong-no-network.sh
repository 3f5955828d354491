kubectl apply -f /root/kube-flannel.yaml --dry-run=client
