ssh node01 "$(kubeadm token create --print-join-command) --ignore-preflight-errors=all"
