# This API server reloads the file by itself.
file=/etc/kubernetes/pki/encryption.yaml
sed -i "s|keys: \[|&{name: key2, secret: \"$(openssl rand -base64 32)\"}, |" $file
sleep 70
kubectl annotate secrets,configmaps --all -A --overwrite rewritten=2
sed -i 's|, {name: key1[^}]*}||' $file
