ssh node01 systemctl restart kubelet
