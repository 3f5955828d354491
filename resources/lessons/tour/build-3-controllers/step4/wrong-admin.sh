cp /etc/cluster/admin.conf /etc/cluster/controllers.conf
systemctl restart kube-controller-manager
