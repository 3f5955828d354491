mkdir -p ~/.kube
cp /etc/kubernetes/admin.conf ~/.kube/config
