kubectl create -f /root/kube-flannel.yaml
