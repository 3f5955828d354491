sed -i s/10255/10265/ /etc/default/kubelet
systemctl restart kubelet
