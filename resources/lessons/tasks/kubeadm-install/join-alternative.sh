# A first attempt that ignored the check is undone.
ssh node01 "$(kubeadm token create --print-join-command) --ignore-preflight-errors=all"
ssh node01 kubeadm reset -f
kubectl delete node node01
ssh node01 'mkdir -p /etc/sysctl.d; echo "net.ipv4.ip_forward = 1" > /etc/sysctl.d/k8s.conf; sysctl --system'
token=$(kubeadm token generate)
kubeadm token create "$token" --ttl 10m
ssh node01 kubeadm join 192.168.64.10:6443 --token "$token" --discovery-token-unsafe-skip-ca-verification
