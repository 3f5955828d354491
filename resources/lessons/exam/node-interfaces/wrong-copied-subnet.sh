# The CNI configuration of controlplane holds that node's pod subnet.
scp /etc/crictl.yaml node01:/etc/
scp /etc/containerd/config.toml node01:/etc/containerd/
scp /etc/cni/net.d/10-ptp.conflist node01:/etc/cni/net.d/
scp -p /opt/cni/bin/{{param.plugin}} node01:/opt/cni/bin/
ssh node01 'systemctl restart containerd; crictl version > /root/runtime.txt'
