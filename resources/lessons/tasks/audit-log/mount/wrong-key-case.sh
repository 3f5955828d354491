yq -i '.spec.containers[0].volumeMounts += [{"name": "audit", "mountpath": "/var/log/kubernetes"}]
  | .spec.volumes += [{"name": "audit", "hostPath": {"path": "/var/log/kubernetes", "type": "DirectoryOrCreate"}}]' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
