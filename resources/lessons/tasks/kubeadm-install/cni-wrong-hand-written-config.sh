# The node reports Ready, but no plugin runs.
mkdir -p /etc/cni/net.d
echo '{"name":"cbr0","cniVersion":"1.0.0","plugins":[{"type":"flannel"}]}' > /etc/cni/net.d/10-flannel.conflist
