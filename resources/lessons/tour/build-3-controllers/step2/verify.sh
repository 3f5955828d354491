. /opt/orrery/assemble.sh
check 'systemd runs the controller manager' runs controlplane kube-controller-manager
check 'web has two pods' saying 'It has \(.status.replicas // 0)' equals 2 deployment/web .status.replicas
