. /opt/orrery/lesson.sh
file=/etc/kubernetes/manifests/etcd.yaml
uid=$(cat /opt/orrery/ledger-uid)
# Any directory with the restored data will do, so the manifest is read only to explain a failure.
explain() {
  local json path mount flag
  [ -f $file ] || found "There is no file \`$file\`, so the kubelet runs no etcd. Put the file back" || return
  json=$(yq -o json . $file) || found '`etcd.yaml` is not valid YAML. Check that `path` is in the same column as `type`' || return
  path=$(jq -r '.spec.volumes[] | select(.name == "etcd-data").hostPath.path // empty' <<< "$json")
  mount=$(jq -r '.spec.containers[0].volumeMounts[] | select(.name == "etcd-data").mountPath' <<< "$json")
  flag=$(jq -r '.spec.containers[0].command[] | select(startswith("--data-dir="))' <<< "$json")
  [ "${flag#*=}" = "$mount" ] ||
    found "etcd has \`$flag\`, but its volume has \`mountPath: $mount\`. Set both to \`/var/lib/etcd\`, and change only the volume's \`path\`" || return
  [ "${path%/}" = /var/lib/etcd-restored ] ||
    found "In \`etcd.yaml\`, the volume \`etcd-data\` has \`path: ${path:-none}\`. Set it to \`/var/lib/etcd-restored\`, and save" || return
  found '`etcd.yaml` names the restored directory. Wait up to a minute for etcd to restart'
}
restored() {
  local now=$(field configmap/ledger .metadata.uid -n orders)
  [ "$now" != "$uid" ] || return 0
  [ -z "$now" ] || found 'ConfigMap `ledger` is a new object, with another UID. Only the restored directory has the original, so change the `path` in `etcd.yaml`' || return
  explain
}
serving() { kubectl get --raw /readyz --request-timeout=3s || found 'The API server is not ready. It needs a running etcd'; }
check 'The original ConfigMap ledger is back' restored
check 'The API server is ready' serving
