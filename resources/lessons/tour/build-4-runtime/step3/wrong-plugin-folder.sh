ssh node01 cp bridge.conf /opt/cni/bin/
