ssh node01 'echo "mergeDefaultEvictionSettings: true" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'
