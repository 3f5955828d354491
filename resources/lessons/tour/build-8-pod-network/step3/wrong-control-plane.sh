# Traffic between pods does not pass the control plane.
ip route add 10.244.1.0/24 via 192.168.64.11
ip route add 10.244.2.0/24 via 192.168.64.12
