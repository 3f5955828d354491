new-cert node01 /CN=system:node:node01/O=system:nodes
new-kubeconfig node01
scp /etc/cluster/ca.crt /etc/cluster/node01.* node01:/etc/cluster/
ssh node01 systemctl enable --now kubelet
