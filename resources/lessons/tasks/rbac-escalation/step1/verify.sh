. /opt/orrery/lesson.sh
sam() { kubectl --as sam -n shop --request-timeout=3s "$@" 2>&1; }
writes_role() { sam create role orrery-check --verb=get --resource="$1" --dry-run=server; }
binds() { sam create rolebinding orrery-check --clusterrole="$1" --user=sam --dry-run=server; }
refused() { [[ $("$@") == *orbidden* ]]; }
# Requests can try only a few names, so this reads the rules that apply to sam, and prints the first match.
rule() {
  echo '{"apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectRulesReview", "spec": {"namespace": "shop"}}' |
    kubectl create --as sam --request-timeout=3s --validate=false -o json -f - |
    jq -er 'def has_any($names): any(.[]; . == "*" or IN($names[])); first(.status.resourceRules[] | '"$1)"
}
no_escalation() {
  refused writes_role secrets && ! rule 'select(.verbs | has_any(["escalate"])).verbs[0]' ||
    found 'sam can write a Role that reads Secrets'
}
no_binding() {
  local role
  for role in admin edit cluster-admin system:node; do
    refused binds $role || found "sam can bind the ClusterRole $role" || return
  done
  role=$(rule 'select((.verbs | has_any(["bind"])) and (.resources | has_any(["clusterroles"])))
    | (.resourceNames // []) - ["view"] | .[]') || return 0
  found "sam can bind the ClusterRole $role"
}
no_secret() {
  refused sam get secret payment-key || found 'sam can read payment-key with the rights granted so far' || return
  ! rule 'select((.verbs | has_any(["get", "list", "watch"])) and (.resources | has_any(["secrets"]))).verbs[0]' ||
    found 'sam can still get, list or watch Secrets'
}
keeps() { "$@" || found 'The API server refuses that now'; }
check 'sam cannot write a Role with more rights' no_escalation
check 'sam cannot bind a powerful ClusterRole' no_binding
check 'sam cannot read the Secret' no_secret
guard 'sam can write a Role that reads pods' keeps writes_role pods
guard 'sam can bind view' keeps binds view
