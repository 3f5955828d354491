sed -i 's|- kube-apiserver$|&\n    - --encryption-provider-config=/etc/kubernetes/pki/encryption.yaml\n    - --encryption-provider-config-automatic-reload=true|' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
