sed -i 's|- kube-apiserver$|&\n    - --encryption-provider-config=encryption.yaml|' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
