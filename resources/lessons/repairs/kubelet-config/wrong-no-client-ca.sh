# The kubelet starts, and no longer recognizes the API server's certificate.
ssh node01 "sed -i 's|clientCAFile: .*|clientCAFile: \"\"|' /var/lib/kubelet/config.yaml; systemctl restart kubelet"
