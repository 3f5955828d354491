yq -i '.spec.volumes += [{"name": "audit", "hostPath": {"path": "/var/log/kubernetes", "type": "DirectoryOrCreate"}}]' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
