cp /etc/kubernetes/admin.conf /etc/kubernetes/controllers.conf
sed -i 's|controller-manager.conf|controllers.conf|' /etc/kubernetes/manifests/kube-controller-manager.yaml
