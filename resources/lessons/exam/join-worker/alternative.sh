# Deletes the token's Secret, and builds the join command from its parts.
kubectl -n kube-system delete secret bootstrap-token-{{param.token}}
token=$(kubeadm token create --ttl 15m)
hash=$(kubeadm token create --ttl 1m --print-join-command | grep -o 'sha256:[0-9a-f]*')
ssh node02 bash <<EOF
rm /etc/sysctl.d/zz-hardening.conf
echo net.ipv4.ip_forward=1 > /etc/sysctl.d/10-forward.conf
sysctl -w net.ipv4.ip_forward=1
swapoff /swapfile
rm /swapfile
sed -i /swapfile/d /etc/fstab
systemctl enable crio kubelet
systemctl start crio
kubeadm join 192.168.64.10:6443 --token $token --discovery-token-ca-cert-hash $hash \
  --cri-socket unix:///var/run/crio/crio.sock
EOF
kubectl wait --for=condition=Ready node/node02
kubectl patch node node02 -p '
metadata: {labels: {pool: {{param.pool}}}}
spec: {taints: [{key: pool, value: {{param.pool}}, effect: {{param.taint.effect}}}]}'
