# The reboot has turned forwarding on, which is this step's job.
[ -e /opt/orrery/forwarding-done ] || ssh node01 sysctl -w net.ipv4.ip_forward=0
