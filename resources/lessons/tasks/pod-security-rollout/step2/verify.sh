. /opt/orrery/lesson.sh
rejects() {
  local said=$(kubectl -n "$1" run orrery-check --image=busybox --privileged --dry-run=server 2>&1)
  [[ $said == *'forbidden: violates PodSecurity'* ]] || found "$1 accepts a privileged pod" || return
  [[ $said == *'violates PodSecurity "baseline:v1.35"'* ]] ||
    found "$1 enforces $(grep -o 'violates PodSecurity "[^"]*' <<< "$said" | cut -d'"' -f2)"
}
# Would the Deployment's next pod be admitted?
replaceable() {
  local said
  said=$(kubectl -n "$1" get deployment "$2" -o json |
    jq '{apiVersion: "v1", kind: "Pod", metadata: {name: "orrery-check"}, spec: .spec.template.spec}' |
    kubectl -n "$1" create --dry-run=server -f - 2>&1) || found "A new pod of $2 would be rejected: ${said##*\": }"
}
exporter_complies() {
  replaceable reports exporter && rolled_out deployment/exporter 1 -n reports &&
    { [[ $(field pods '.items[*].spec.hostPID' -n reports) != *true* ]] || found 'A pod in reports still runs with hostPID'; }
}
check 'shop enforces baseline v1.35' rejects shop
check 'reports enforces baseline v1.35' rejects reports
check 'exporter runs within the standard' exporter_complies
guard 'log-agent can replace its pod' replaceable monitoring log-agent
