sed -i s/2397/2379/ /etc/systemd/system/kube-apiserver.service
systemctl restart kube-apiserver
