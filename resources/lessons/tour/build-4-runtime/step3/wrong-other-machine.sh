mkdir -p /etc/cni/net.d
scp node01:bridge.conf /etc/cni/net.d/
