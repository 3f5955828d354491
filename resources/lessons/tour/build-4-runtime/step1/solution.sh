ssh node01 systemctl enable --now containerd
kubectl get nodes
