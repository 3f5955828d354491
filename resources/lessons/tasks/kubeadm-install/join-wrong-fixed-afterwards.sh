set -e
ssh node01 sysctl -w net.ipv4.ip_forward=0
ssh node01 "$(kubeadm token create --print-join-command) --ignore-preflight-errors=all"
ssh node01 sysctl -w net.ipv4.ip_forward=1
