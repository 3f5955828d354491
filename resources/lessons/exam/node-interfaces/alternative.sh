# Replaces the damaged files with intact ones.
scp /etc/crictl.yaml node01:/etc/
scp /etc/containerd/config.toml node01:/etc/containerd/
ssh node01 cp /usr/share/cni/10-ptp.conflist /etc/cni/net.d/
scp -p /opt/cni/bin/{{param.plugin}} node01:/opt/cni/bin/
ssh node01 systemctl restart containerd
kubectl get node node01 -o 'jsonpath={.status.nodeInfo.containerRuntimeVersion}' | sed 's|containerd://|Containerd |' |
  ssh node01 'cat > /root/runtime.txt'
