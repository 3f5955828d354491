. /opt/orrery/lesson.sh
declare -A answer
for namespace in shop reports monitoring; do
  answer[$namespace]=$(kubectl -n $namespace run orrery-check --image=busybox --privileged --dry-run=server 2>&1)
done
everywhere() {
  local namespace
  for namespace in shop reports monitoring; do "$1" $namespace || return; done
}
warns() { [[ ${answer[$1]} == *'Warning: would violate PodSecurity'* ]] || found "A privileged pod in $1 gives no warning"; }
audits() {
  tail -n 20 /var/log/kubernetes/audit.log | grep "/namespaces/$1/pods?dryRun" | tail -n 2 |
    grep -q 'audit-violations":"would violate PodSecurity \\"baseline' || found "The audit log has no violation of baseline for $1"
}
admits() { [[ ${answer[$1]} == *created* ]] || found "$1 rejects a privileged pod"; }
quiet() {
  [[ $(kubectl -n "$1" run orrery-check --image=busybox --dry-run=server 2>&1) != *Warning* ]] ||
    found "An ordinary pod in $1 gives a warning"
}
listed() {
  [ -s /root/violations.txt ] || found '/root/violations.txt is missing or empty' || return
  local names=$(echo $(tr -d '\r' < /root/violations.txt | sort -u))
  [ "$names" = 'monitoring reports' ] || found "The file lists: $names"
}
check 'A privileged pod gives a warning' everywhere warns
check 'It is marked in the audit log' everywhere audits
check 'The file lists the namespaces with violations' listed
guard 'Nothing is rejected yet' everywhere admits
guard 'A pod that meets baseline gives no warning' everywhere quiet
