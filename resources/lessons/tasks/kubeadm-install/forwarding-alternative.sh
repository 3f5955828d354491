ssh node01 'mkdir -p /etc/sysctl.d; echo "net.ipv4.ip_forward = 1" > /etc/sysctl.d/k8s.conf; sysctl --system'
