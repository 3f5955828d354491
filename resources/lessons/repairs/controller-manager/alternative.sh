# Keeps the new name, and makes the file and its mount match.
cp /etc/kubernetes/controller-manager.conf /etc/kubernetes/controllers.conf
sed -i 's|controller-manager.conf|controllers.conf|' /etc/kubernetes/manifests/kube-controller-manager.yaml
