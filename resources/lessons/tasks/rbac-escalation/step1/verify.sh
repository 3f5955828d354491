. /opt/orrery/lesson.sh
sam() { kubectl --as sam -n shop --request-timeout=3s "$@" 2>&1; }
writes_role() { sam create role orrery-check --verb=get --resource="$1" --dry-run=server; }
binds() { sam create rolebinding orrery-check --clusterrole="$1" --user=sam --dry-run=server; }
refused() { [[ $("$@") == *orbidden* ]]; }
no_escalation() { refused writes_role secrets || found 'sam can write a Role that reads Secrets'; }
no_binding() {
  local role
  for role in admin edit cluster-admin system:node; do
    refused binds $role || found "sam can bind the ClusterRole $role" || return
  done
}
no_secret() { refused sam get secret payment-key || found 'sam can read payment-key with the rights granted so far'; }
keeps() { "$@" || found 'The API server refuses that now'; }
check 'sam cannot write a Role with more rights' no_escalation
check 'sam cannot bind a powerful ClusterRole' no_binding
check 'sam cannot read the Secret' no_secret
guard 'sam can write a Role that reads pods' keeps writes_role pods
guard 'sam can bind view' keeps binds view
