# Moves the application with a rolling restart, and does the whole upgrade on the drained node.
node={{param.node.behind}}
etcdctl snapshot save /tmp/snapshot.db
cp /tmp/snapshot.db /root/{{param.file}}
kubectl cordon $node
kubectl -n store rollout restart deployment/checkout
kubectl -n store rollout status deployment/checkout
kubectl drain $node --ignore-daemonsets --delete-emptydir-data
ssh $node bash <<'EOF'
sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
apt-get update
apt-get install -y --allow-change-held-packages \
  'kubeadm=1.37.0-*' 'kubelet=1.37.0-*' 'kubectl={{param.packages.kubectl}}-*'
apt-mark hold kubeadm kubelet kubectl
kubeadm upgrade node
systemctl restart kubelet
EOF
kubectl uncordon $node
