install -D -m 600 /etc/kubernetes/admin.conf ~/.kube/config
