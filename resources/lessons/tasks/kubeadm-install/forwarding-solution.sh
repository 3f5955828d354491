ssh node01 sysctl -w net.ipv4.ip_forward=1
