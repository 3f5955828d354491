set -e
. /opt/orrery/lesson.sh
kubectl drain node02 --ignore-daemonsets --delete-emptydir-data
ssh node02 bash -e <<'EOF'
kubeadm reset -f
systemctl disable --now kubelet crio
sed -i /ip_forward/d /etc/sysctl.d/k8s.conf
echo 'net.ipv4.ip_forward = 0' > /etc/sysctl.d/zz-hardening.conf
sysctl --system
fallocate -l 256M /swapfile
chmod 600 /swapfile
mkswap /swapfile
swapon /swapfile
echo '/swapfile none swap sw 0 0' >> /etc/fstab
EOF
kubectl delete node node02
kubeadm token list | awk '/^[a-z0-9]+\./ {print $1}' | xargs -r kubeadm token delete
kubeadm token create {{param.token}}.4hq81zr0c6wt5ybn --ttl 0 --description 'rack installation'
kubeadm token create a5c0le.9dj27fu3s8ge1kvm --ttl 87600h --description autoscaler
forget_history
