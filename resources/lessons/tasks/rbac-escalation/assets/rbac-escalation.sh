. /opt/orrery/lesson.sh

sam() { kubectl --as sam -n shop --request-timeout=3s "$@" 2>&1; }
writes_role() { sam create role orrery-check --verb=get --resource="$1" --dry-run=server; }
binds() { sam create rolebinding orrery-check --clusterrole="$1" --user=sam --dry-run=server; }
refused() { [[ $("$@") == *orbidden* ]]; }

# rule USER FILTER: prints the filter's first result for the user's rules. Requests alone could try only a few names.
rule() {
  echo '{"apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectRulesReview", "spec": {"namespace": "shop"}}' |
    kubectl create --as "$1" --request-timeout=3s --validate=false -o json -f - |
    jq -er 'def has_any($names): any(.[]; . == "*" or IN($names[])); first(.status.resourceRules[] | '"$2)"
}

no_secret() {
  local verbs
  if verbs=$(rule sam 'select((.verbs | has_any(["get", "list", "watch"])) and (.resources | has_any(["secrets"]))).verbs | join(", ")'); then
    found "A role of \`sam\` has a rule with $verbs on secrets. \`sam\` has these RoleBindings in shop: $(kubectl -n shop get rolebindings -o json |
      jq -r '[.items[] | select(any(.subjects[]?; .name == "sam")).metadata.name] | join(", ")'). Delete the binding whose Role has that rule"
  else refused sam get secret payment-key || found '`sam` can read Secret `payment-key`'; fi
}
no_escalation() {
  local verbs
  ! verbs=$(rule sam 'select(.verbs | has_any(["escalate"])).verbs | join(", ")') ||
    found "In the cluster, a rule of \`sam\` has the verbs $verbs. Edit \`team-lead.yaml\`, and apply it" || return
  refused writes_role secrets || found '`sam` can write a Role that reads Secrets'
}
keeps() { "$@" || found "\`sam\` may not create Roles now. He needs RoleBinding \`team-lead\`, and the rule for \`roles\` with its other verbs. Put back what you removed, or restart the lesson"; }
keeps_view() {
  binds view && return
  kubectl -n shop get rolebinding team-lead || found '`sam` may not bind `view` now, because RoleBinding `team-lead` is gone' || return
  found '`sam` may not bind `view` now. Role `team-lead` needs a rule with `bind` that covers the ClusterRole `view`'
}
still_manages() {
  guard 'sam can write a Role that reads pods' keeps writes_role pods
  guard 'sam can bind view' keeps_view
}
