. /opt/orrery/rbac-escalation.sh
no_binding() {
  local role
  ! role=$(rule sam 'select((.verbs | has_any(["bind"])) and (.resources | has_any(["clusterroles"])))
    | if .resourceNames | length == 0 then "no resourceNames, so it covers every ClusterRole"
      else .resourceNames - ["view"] | .[] | "\(.) in its resourceNames" end') ||
    found "In the cluster, sam's rule with bind has $role. Edit \`team-lead.yaml\`, and apply it" || return
  for role in admin edit cluster-admin system:node; do
    refused binds $role || found "\`sam\` can bind the ClusterRole $role" || return
  done
}
check 'sam cannot bind a powerful ClusterRole' from_file team-lead.yaml no_binding
guard 'sam cannot write a Role with more rights' no_escalation
guard 'sam cannot read the Secret' no_secret
still_manages
