. /opt/orrery/pod-security-rollout.sh
warns() {
  labelled "$1" warn baseline || return
  admits "$1" && { [[ $(intruder "$1") == *'Warning: would violate PodSecurity'* ]] || found "A privileged pod in $1 gives no warning"; }
}
audits() {
  labelled "$1" audit baseline || return
  intruder "$1"
  sleep 0.2
  tail -n 20 /var/log/kubernetes/audit.log | grep "/namespaces/$1/pods?dryRun" | tail -n 2 |
    grep -q 'audit-violations":"would violate PodSecurity \\"baseline' || found "The audit log has no violation of baseline for $1"
}
quiet() {
  [[ $(kubectl -n "$1" run orrery-check --image=busybox --dry-run=server 2>&1) != *Warning* ]] ||
    found "An ordinary pod in $1 gives a warning"
}
check 'A privileged pod gives a warning' everywhere warns
check 'It is marked in the audit log' everywhere audits
guard 'Nothing is rejected yet' everywhere admits
guard 'A pod that meets baseline gives no warning' everywhere quiet
