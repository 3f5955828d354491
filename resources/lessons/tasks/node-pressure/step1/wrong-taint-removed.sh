kubectl taint node node01 node.kubernetes.io/disk-pressure- || true
