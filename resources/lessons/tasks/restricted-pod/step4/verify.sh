. /opt/orrery/restricted-pod.sh
admitted() {
  local spec said
  spec=$(field deployment/worker .spec.template.spec -n payments) || return
  said=$(echo '{"apiVersion":"v1","kind":"Pod","metadata":{"generateName":"check-"},"spec":'"$spec}" |
    kubectl -n payments create --dry-run=server -f - 2>&1) || found "A new pod of \`worker\` would be refused: ${said##*\": }"
}
check 'payments enforces the current restricted standard' conforms namespace/payments '.metadata.labels
  | "pod-security.kubernetes.io/enforce" as $key | [to_entries[] | select(.key != "kubernetes.io/metadata.name") | "\(.key)=\(.value)"] as $own
  | must(.[$key]; "has no label \($key) yet\(if $own == [] then "" else ", only \($own | join(", "))" end). Add it with `kubectl label`"),
    must(.[$key] == "restricted"; "enforces \(.[$key]). Set the label again, with `--overwrite`"),
    must(.[$key + "-version"] | IN(null, "latest", "v1.36"); "enforces the old rules of \(.[$key + "-version"]). Remove its label \($key)-version")'
guard 'A new worker pod would be admitted' admitted
check 'It runs as user 10001' runs
guard 'Its root file system is read-only' read_only
