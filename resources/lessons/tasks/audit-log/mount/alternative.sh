yq -i '.spec.containers[0].volumeMounts += [{"name": "logs", "mountPath": "/logs"}]
  | .spec.volumes += [{"name": "logs", "hostPath": {"path": "/var/log/kubernetes", "type": "DirectoryOrCreate"}}]' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
