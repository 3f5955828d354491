ssh node02 systemctl enable --now containerd kubelet kube-proxy
kubectl apply -f client.yaml
