ssh node02 bash <<'EOF'
# This file comes last by name, so it would override a setting in any other.
echo 'net.ipv4.ip_forward = 1' > /etc/sysctl.d/zz-hardening.conf
sysctl --system
swapoff -a
sed -i '/swap/s/^/#/' /etc/fstab
# This machine's runtime is CRI-O. kubeadm starts the kubelet, but does not enable it.
systemctl enable --now crio
systemctl enable kubelet
EOF
{{#hard}}
kubeadm token delete {{param.token}}
{{/hard}}
ssh node02 "$(kubeadm token create --print-join-command)"
{{#hard}}
kubectl wait --for=create node/node02
kubectl label node node02 pool={{param.pool}}
kubectl taint node node02 pool={{param.pool}}:{{param.taint.effect}}
{{/hard}}
