sed -i '/--token-auth-file=/d' /etc/kubernetes/manifests/kube-apiserver.yaml
