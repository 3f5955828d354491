set -e
# A node routes its pods' packets. A real node also needs the setting in /etc/sysctl.d.
ssh node01 sysctl -w net.ipv4.ip_forward=1
# The printed command has a new bootstrap token, and the hash by which the node recognizes the cluster's CA.
ssh node01 "$(kubeadm token create --print-join-command)"
