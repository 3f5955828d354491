. /opt/orrery/lesson.sh

intruder() { kubectl -n "$1" run orrery-check --image=busybox --privileged --dry-run=server 2>&1; }
everywhere() {
  local namespace
  for namespace in shop reports monitoring; do "$1" $namespace || return; done
}
# labelled NAMESPACE MODE VALUE
labelled() {
  conforms "namespace/$1" '"pod-security.kubernetes.io/'"$2"'" as $key | .metadata.labels[$key]
    | must(.; "has no label `\($key)` yet. Add it with `kubectl label`"), must(. == "'"$3"'"; "has \($key)=\(.). Set it to '"$3"', with --overwrite")'
}
admits() {
  [[ $(intruder "$1") == *created* ]] ||
    found "$1 rejects a privileged pod. Remove the label with kubectl label namespace $1 pod-security.kubernetes.io/enforce-"
}
# replaceable NAMESPACE DEPLOYMENT ADVICE: its next pod would be admitted.
replaceable() {
  local said
  said=$(kubectl -n "$1" get deployment "$2" -o json |
    jq '{apiVersion: "v1", kind: "Pod", metadata: {name: "orrery-check"}, spec: .spec.template.spec}' |
    kubectl -n "$1" create --dry-run=server -f - 2>&1) || found "A new pod of $2 would be rejected: ${said##*\": }. $3"
}
exporter_complies() {
  conforms deployment/exporter 'must(pod.hostPID | not; "has `hostPID: true` in its pod template. Remove that line from the Deployment")' -n reports &&
    replaceable reports exporter 'Remove that setting' && rolled_out deployment/exporter 1 -n reports &&
    { [[ $(field pods '.items[*].spec.hostPID' -n reports) != *true* ]] || found 'An old pod in `reports` still runs with `hostPID`'; }
}
