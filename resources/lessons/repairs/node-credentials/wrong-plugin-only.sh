yq -i '.spec.containers[0].command += ["--enable-admission-plugins=NodeRestriction"]' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
