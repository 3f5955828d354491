. /opt/orrery/lesson.sh
can() { saying "auditor is not allowed to $* in billing" kubectl auth can-i --as auditor -n billing "$@"; }
reads() { can get pods && can list pods; }
nothing_elsewhere() {
  local namespace
  for namespace in default $(field rolebindings '.items[*].metadata.namespace' -A | tr ' ' '\n' | sort -u); do
    [ "$namespace" = billing ] || only_rights '' auditor "$namespace" || return
  done
}
check 'auditor can get and list pods in billing' reads
check 'auditor can read their logs' can get pods --subresource=log
check 'auditor can do nothing else there' only_rights '(get|list|watch) pods(/log)?' auditor billing
check 'auditor has no permissions in other namespaces' nothing_elsewhere
