. /opt/orrery/lesson.sh
# The reboot has turned forwarding on, which is this step's obstacle.
happened '^run node01 kubeadm join' || ssh node01 sysctl -w net.ipv4.ip_forward=0
