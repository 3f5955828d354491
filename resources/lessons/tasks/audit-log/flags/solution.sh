yq -i '.spec.containers[0].command += ["--audit-policy-file=/etc/kubernetes/pki/audit.yaml",
  "--audit-log-path=/var/log/kubernetes/audit.log"]' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
