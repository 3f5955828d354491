# The node is Ready, but a plugin is still missing.
scp /etc/crictl.yaml node01:/etc/
scp /etc/containerd/config.toml node01:/etc/containerd/
ssh node01 'cp /usr/share/cni/10-ptp.conflist /etc/cni/net.d/; crictl version > runtime.txt; systemctl restart containerd'
