set -e
for name in apiserver admin.conf super-admin.conf controller-manager.conf scheduler.conf; do
  kubeadm certs renew $name
done
mv /etc/kubernetes/manifests/kube-*.yaml /tmp/
sleep 30
mv /tmp/kube-*.yaml /etc/kubernetes/manifests/
ln -sf /etc/kubernetes/admin.conf ~/.kube/config
