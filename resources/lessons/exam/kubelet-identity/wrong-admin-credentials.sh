# Gives the kubelet the administrator's kubeconfig.
scp /etc/kubernetes/admin.conf node01:/etc/kubernetes/kubelet.conf
scp /var/lib/kubelet/config.yaml node01:/var/lib/kubelet/config.yaml
ssh node01 systemctl restart kubelet
