sed -i 's|- kube-apiserver$|&\n    - --authentication-config=/etc/kubernetes/pki/authentication.yaml|' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
