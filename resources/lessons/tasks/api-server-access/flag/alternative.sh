cp /etc/kubernetes/pki/authentication.yaml /etc/kubernetes/pki/authn.json
yq -i '.spec.containers[0].command += ["--authentication-config=/etc/kubernetes/pki/authn.json"]' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
