. /opt/orrery/audit.sh
mounted() {
  manifest_is_valid && json_conforms '`kube-apiserver.yaml`' '.spec
    | one(.volumes[] | select(.hostPath.path // "" | rtrimstr("/") == "/var/log/kubernetes")) as $volume
    | [.volumes[].name] as $names | .containers[0].volumeMounts as $mounts
    | must($volume; (.volumes | named("audit")) as $audit | if $audit
        then "has the path `\($audit.hostPath.path // "none")` in the volume `audit`. Write `/var/log/kubernetes` under `hostPath`"
        else "has no volume for `/var/log/kubernetes` yet. Add it under `volumes`, above the line `status: {}`" end),
      must(any($mounts[]; .name == $volume.name); "does not mount the volume `\($volume.name)`. Add an entry with that name under `volumeMounts`"),
      ($mounts | named($volume.name) | must(.mountPath | startswith("/"); "has the `mountPath` `\(.mountPath)`. Write `/var/log/kubernetes`"),
        must(.readOnly | not; "mounts `\(.name)` with `readOnly`. Remove that field, because the API server must write its log"))' "$(yq -o json $manifest)"
}
restarted() {
  mounted && is_up && saying 'The API server does not have the volume yet. Wait for its restart. If nothing happens, check that the volume has the type `DirectoryOrCreate`' \
    satisfies pod/kube-apiserver-controlplane 'any(.spec.volumes[]; .hostPath.path // "" | startswith("/var/log/kubernetes"))' -n kube-system
}
check 'The manifest mounts /var/log/kubernetes' mounted
check 'The API server has restarted with it' restarted
