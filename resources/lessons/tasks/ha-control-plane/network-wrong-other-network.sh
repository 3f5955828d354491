sed 's|10.244.0.0/16|10.32.0.0/16|' /root/kube-flannel.yaml | kubectl apply -f -
