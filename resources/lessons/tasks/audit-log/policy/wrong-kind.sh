sed -i 's/LEVEL/Metadata/; s/RESOURCE/Secret/' /etc/kubernetes/pki/audit.yaml
