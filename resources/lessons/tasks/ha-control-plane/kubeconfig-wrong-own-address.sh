mkdir -p ~/.kube
sed 's/192.168.64.5:/192.168.64.10:/' /etc/kubernetes/admin.conf > ~/.kube/config
