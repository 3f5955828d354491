mkdir -p ~/.kube
cat /etc/kubernetes/admin.conf > ~/.kube/config
