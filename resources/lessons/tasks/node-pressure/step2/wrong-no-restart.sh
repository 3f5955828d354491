ssh node01 'echo "systemReserved: {cpu: 250m, memory: 256Mi}" >> /var/lib/kubelet/config.yaml'
