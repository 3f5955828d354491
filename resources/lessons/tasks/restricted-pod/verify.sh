. /opt/orrery/lesson.sh
inside() { kubectl -n payments exec deployment/worker -- "$@"; }
admitted() {
  local spec
  spec=$(field deployment/worker .spec.template.spec -n payments) &&
    echo '{"apiVersion":"v1","kind":"Pod","metadata":{"generateName":"check-"},"spec":'"$spec}" |
    kubectl -n payments create --dry-run=server -f -
}
check 'payments enforces the current restricted standard' \
  saying 'Its Pod Security labels: \(.metadata.labels
    | with_entries(select(.key | startswith("pod-security"))) | words)' satisfies namespace/payments '.metadata.labels
  | ."pod-security.kubernetes.io/enforce" == "restricted"
    and (."pod-security.kubernetes.io/enforce-version" | IN(null, "latest", "v1.36"))'
check 'A new worker pod would be admitted' admitted
check 'worker is updated and ready' rolled_out deployment/worker 1 -n payments
check 'It runs as user 10001' \
  saying '\(if . == "" then "worker has no running container" else "It runs as user \(.)" end)' \
  prints '^10001$' inside id -u
check 'Its root file system is read-only' saying 'A container may write to its root file system' \
  satisfies deployment/worker \
  'all(.spec.template.spec.containers[]; .securityContext.readOnlyRootFilesystem)' -n payments
