yq -i '.spec.containers[0].command += ["--audit-log-path=/var/log/kubernetes/audit.log"]' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
