ssh node01 'echo "  evictionHard: {memory.available: 200Mi}" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet' || true
