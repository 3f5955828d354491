mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/
crictl ps
