sed -i 's/LEVEL/Metadata/; s/RESOURCE/secrets/' /etc/kubernetes/pki/audit.yaml
