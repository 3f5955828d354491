# The port comes from a flag, which would override the configuration file.
sed -i 's/--read-only-port=10255/--read-only-port=0/' /etc/default/kubelet
systemctl restart kubelet
