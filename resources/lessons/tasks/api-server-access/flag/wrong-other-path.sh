sed -i 's|- kube-apiserver$|&\n    - --authentication-config=/etc/kubernetes/authentication.yaml|' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
