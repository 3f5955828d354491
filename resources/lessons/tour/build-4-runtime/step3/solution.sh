ssh node01 cp bridge.conf /etc/cni/net.d/
