. /opt/orrery/rbac-escalation.sh
acts() { kubectl --kubeconfig /opt/orrery/helpdesk.conf get --raw /version --request-timeout=3s "$@" 2>&1; }
cannot() { [[ $(acts "$@") == *'cannot impersonate'* ]] || found "helpdesk can send requests with $*"; }
# only CONDITION: no rule of helpdesk allows another name for the resources that meet the condition.
only() {
  local fault
  fault=$(rule helpdesk 'select(.verbs | has_any(["impersonate"])) | (.resources[] | select('"$1"')) as $resource
    | select($resource | test("^(user|group)$") | not) | (.resourceNames // ["*"])[] | select("\($resource)/\(.)" | IN("users/trainee", "groups/customers") | not)
    | if . == "*" then "all \($resource), because it has no resourceNames" else "the name \(.) for \($resource)" end') || return 0
  found "In the cluster, a rule lets \`helpdesk\` impersonate $fault. Correct \`resourceNames\` in \`helpdesk.yaml\`, and apply it"
}
plural() {
  local word
  word=$(rule helpdesk 'select(.verbs | has_any(["impersonate"])).resources[] | ascii_downcase as $lower
    | select(IN("users", "groups") | not) | select($lower | test("^(user|group)s?$"))') || return 0
  local meant=${word,,}
  found "In the cluster, a rule of \`helpdesk\` has \`$word\` in \`resources\`, which matches nothing. Write \`${meant%s}s\`, and apply the file"
}
no_user() { only '. == "users"' && cannot --as sam && cannot --as system:kube-scheduler && cannot --as customers; }
no_group() { only '. == "groups"' && cannot --as trainee --as-group system:masters && cannot --as trainee --as-group kubeadm:cluster-admins; }
nobody_else() { only true && cannot --as system:serviceaccount:kube-system:namespace-controller; }
works() {
  plural || return
  acts --as trainee || found 'No rule of `helpdesk` allows the name `trainee` for users, or ClusterRoleBinding `helpdesk` is gone' || return
  acts --as trainee --as-group customers || found 'No rule of `helpdesk` allows the name `customers` for groups'
}
check 'helpdesk cannot act as another user' from_file helpdesk.yaml no_user
check 'It cannot claim another group' no_group
check 'It cannot act as a ServiceAccount, or as anyone else' nobody_else
guard 'It can act as trainee in the group customers' works
