sleep 2
yq -i 'del(.resources[0].providers[0].secretbox.keys[1])' /etc/kubernetes/pki/encryption.yaml
