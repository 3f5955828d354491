sleep 2
key=$(head -c 32 /dev/urandom | base64) yq -i '.resources[0].providers[0].secretbox.keys |=
  [{"name": "key2", "secret": strenv(key)}] + .' /etc/kubernetes/pki/encryption.yaml
