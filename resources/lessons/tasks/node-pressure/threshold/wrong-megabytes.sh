ssh node01 'echo "evictionHard: {memory.available: 200M}" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'
