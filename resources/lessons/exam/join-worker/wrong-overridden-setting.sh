# A later file switches forwarding off again at boot.
ssh node02 bash <<'EOF'
echo 'net.ipv4.ip_forward = 1' > /etc/sysctl.d/k8s.conf
sysctl -w net.ipv4.ip_forward=1
swapoff -a
sed -i '/swap/s/^/#/' /etc/fstab
systemctl enable --now crio
systemctl enable kubelet
EOF
kubeadm token delete {{param.token}}
ssh node02 "$(kubeadm token create --print-join-command)"
kubectl wait --for=create node/node02
kubectl label node node02 pool={{param.pool}}
kubectl taint node node02 pool={{param.pool}}:{{param.taint.effect}}
