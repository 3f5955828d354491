. /opt/orrery/packages.sh
check 'kubeadm is v1.37.0' installed controlplane kubeadm v1.37.0
