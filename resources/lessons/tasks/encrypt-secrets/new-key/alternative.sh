# This API server reloads the file by itself.
sed -i "s|keys: \[|&{name: key2, secret: \"$(openssl rand -base64 32)\"}, |" /etc/kubernetes/pki/encryption.yaml
sleep 70
