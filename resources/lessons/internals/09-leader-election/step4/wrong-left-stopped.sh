ssh $(./leader.sh kube-controller-manager) mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root/
