. /opt/orrery/assemble.sh
check 'systemd runs the scheduler' runs controlplane kube-scheduler
