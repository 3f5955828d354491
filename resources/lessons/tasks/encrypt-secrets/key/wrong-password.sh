sed -i 's|KEY|my-password|' /etc/kubernetes/pki/encryption.yaml
