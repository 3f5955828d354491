ssh node01 'rm /var/tmp/core.dump; systemctl restart kubelet'
