echo ' - level: Metadata' >> /etc/kubernetes/pki/audit.yaml
