. /opt/orrery/assemble.sh
check 'systemd runs containerd on node01' runs node01 containerd
