sed -i 's/LEVEL/Request/; s/RESOURCE/secrets/' /etc/kubernetes/pki/audit.yaml
