mv /root/old/kube-controller-manager.yaml /root/old/kube-scheduler.yaml /etc/kubernetes/manifests/
