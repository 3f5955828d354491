# Joins with the leaked token, and revokes it afterwards.
ssh node02 bash <<'EOF'
echo 'net.ipv4.ip_forward = 1' > /etc/sysctl.d/zz-hardening.conf
sysctl --system
swapoff -a
sed -i '/swap/s/^/#/' /etc/fstab
systemctl enable --now crio
systemctl enable kubelet
EOF
ssh node02 "$(kubeadm token create --print-join-command |
  sed -E 's/--token \S+/--token {{param.token}}.4hq81zr0c6wt5ybn/')"
kubectl wait --for=create node/node02
kubectl label node node02 pool={{param.pool}}
kubectl taint node node02 pool={{param.pool}}:{{param.taint.effect}}
kubeadm token delete {{param.token}}
