# This API server reloads the file by itself.
sed -i 's|, {name: key1[^}]*}||' /etc/kubernetes/pki/encryption.yaml
