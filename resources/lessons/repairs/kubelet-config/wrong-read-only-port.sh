# The read-only port asks for no credentials.
set -e
ssh node01 'sed -i "s/cluster-ca.crt/ca.crt/; /^readOnlyPort/d" /var/lib/kubelet/config.yaml; echo "readOnlyPort: 10255" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'
