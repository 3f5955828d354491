sed -i 's|- kube-apiserver$|&\n    - --encryption-provider-config=/etc/kubernetes/pki/encryption.yaml|' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
