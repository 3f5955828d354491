sed -i "s|KEY|$(head -c 32 /dev/urandom | base64)|" /etc/kubernetes/pki/encryption.yaml
