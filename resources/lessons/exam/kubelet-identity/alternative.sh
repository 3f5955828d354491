# Signs the node's certificate on the control plane, and takes the configuration from the cluster.
kubeadm kubeconfig user --org system:nodes --client-name system:node:node01 > node.conf
awk '/client-(certificate|key)-data/ {print $2}' node.conf | while read -r data; do base64 -d <<< "$data"; done |
  ssh node01 'cd /var/lib/kubelet/pki && cat > kubelet-client-new.pem &&
    ln -sf $PWD/kubelet-client-new.pem kubelet-client-current.pem'
scp /var/lib/kubelet/config.yaml node01:/var/lib/kubelet/config.yaml
ssh node01 systemctl restart kubelet
