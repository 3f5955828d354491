set -e
apt-get install -y --allow-change-held-packages kubelet=1.36.3-1.1 kubectl=1.36.3-1.1
systemctl restart kubelet
