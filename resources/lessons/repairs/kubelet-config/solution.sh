# The cluster's CA certificate is ca.crt. The kubelet reads its configuration only when it starts.
ssh node01 "sed -i 's|cluster-ca.crt|ca.crt|' /var/lib/kubelet/config.yaml; systemctl restart kubelet"
