# The directory of the certificates is mounted already.
cp /etc/kubernetes/admin.conf /etc/kubernetes/pki/controllers.conf
sed -i 's|/etc/kubernetes/controllers.conf|/etc/kubernetes/pki/controllers.conf|' \
  /etc/kubernetes/manifests/kube-controller-manager.yaml
