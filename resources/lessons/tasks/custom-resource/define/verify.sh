. /opt/orrery/lesson.sh
crd=crd/backups.ops.example.com
exists() {
  kubectl get $crd && return
  local file
  file=$(yq -o json /root/crd.yaml) || found '`crd.yaml` is not valid YAML. Keep the indentation, and a space after each colon' || return
  ! grep -Eq 'PLURAL|GROUP|SCOPE|KIND' <<< "$file" ||
    found "\`crd.yaml\` still has the word \`$(grep -Eo 'PLURAL|GROUP|SCOPE|KIND' <<< "$file" | head -1)\`. Replace it, save, and apply the file" || return
  json_conforms '`crd.yaml`' '(want(.spec.group; "ops.example.com"), want(.spec.names.plural; "backups"),
    want(.metadata.name; "backups.ops.example.com"), want(.spec.scope; "Namespaced")) + ". Correct the file, and apply it"' "$file" &&
    found 'The cluster has no CRD `backups.ops.example.com` yet. Run `kubectl apply -f crd.yaml`, and read its answer'
}
defined() {
  exists && conforms $crd '((want(.spec.scope; "Namespaced"), want(.spec.names.kind; "Backup"))
      + ". This field cannot change, so correct the file and run `kubectl replace --force -f crd.yaml`"),
    must(any(.spec.versions[]; .name == "v1" and .served); "serves no version `v1`. Correct `versions` in the file, and apply it"),
    must(any(.status.conditions[]; .type == "Established" and .status == "True"); "is not established yet. Wait a moment")'
}
check 'The CRD backups.ops.example.com exists' exists
check 'It defines the namespaced kind Backup' defined
