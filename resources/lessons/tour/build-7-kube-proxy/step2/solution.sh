new-cert proxy /CN=system:kube-proxy
new-kubeconfig proxy
scp /etc/cluster/proxy.* node01:/etc/cluster/
ssh node01 systemctl enable --now kube-proxy
