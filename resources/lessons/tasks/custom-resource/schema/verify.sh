. /opt/orrery/lesson.sh
accepts() {
  kubectl create --dry-run=server -f - <<EOF
apiVersion: ops.example.com/v1
kind: Backup
metadata: {generateName: check-}
spec: {keep: $1}
EOF
}
keep='.spec.versions[0].schema.openAPIV3Schema.properties.spec.properties.keep'
rule=$(kubectl get crd/backups.ops.example.com -o json 2>/dev/null | jq -r "$keep"' // empty | to_entries | map("\(.key): \(.value)") | join(", ")')
declared() {
  field crd/backups.ops.example.com .kind || return
  [ -z "$rule" ] || return 0
  local file
  file=$(yq -o json /root/crd.yaml) || found '`crd.yaml` is not valid YAML. Put 12 spaces before `properties`, and 14 before `keep`' || return
  ! jq -e "$keep" <<< "$file" || found '`crd.yaml` has `spec.keep`, but the CRD in the cluster does not. Run `kubectl apply -f crd.yaml`, and read its answer' || return
  ! grep -q keep /root/crd.yaml || found 'In `crd.yaml`, `keep` is not among the `properties` of `spec`. Put 12 spaces before `properties`, and 14 before `keep`' || return
  found 'The schema of Backup has no field `spec.keep` yet. Add it to `crd.yaml`, save, and apply the file'
}
validates() {
  local value
  declared || return
  for value in 1 2 100000; do
    accepts $value || found "\`keep\` has \`$rule\`, which refuses $value. Use \`type: integer\` and \`minimum: 1\`, and apply the file" || return
  done
  for value in 0 -3 1.5 many; do
    ! accepts $value || found "\`keep\` has \`$rule\`, which accepts $value. Use \`type: integer\` and \`minimum: 1\`, and apply the file" || return
  done
}
check 'The schema has the field spec.keep' declared
check 'It accepts only whole numbers from 1 up' validates
guard 'Backup is a namespaced kind' equals Namespaced crd/backups.ops.example.com .spec.scope
