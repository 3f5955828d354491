. /opt/orrery/lesson.sh
acts() { kubectl --kubeconfig /opt/orrery/helpdesk.conf get --raw /version --request-timeout=3s "$@" 2>&1; }
cannot() { [[ $(acts "$@") == *'cannot impersonate'* ]] || found "helpdesk can send requests with $*"; }
no_user() { cannot --as sam && cannot --as system:kube-scheduler && cannot --as customers; }
no_group() { cannot --as trainee --as-group system:masters && cannot --as trainee --as-group kubeadm:cluster-admins; }
# Requests can try only a few names, so this reads the rules that apply to helpdesk, and prints the first match.
rule() {
  echo '{"apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectRulesReview", "spec": {"namespace": "shop"}}' |
    kubectl create --as helpdesk --request-timeout=3s --validate=false -o json -f - |
    jq -er 'def has_any($names): any(.[]; . == "*" or IN($names[])); first(.status.resourceRules[] | '"$1)"
}
nobody_else() {
  local name
  name=$(rule 'select(.verbs | has_any(["impersonate"])) | "\(.resources[])/\((.resourceNames // ["*"])[])"
    | select(IN("users/trainee", "groups/customers") | not)') || return 0
  found "helpdesk may impersonate $name"
}
works() { acts --as trainee --as-group customers || found 'The API server refuses that now'; }
check 'helpdesk cannot act as another user' no_user
check 'It cannot claim another group' no_group
check 'It cannot act as a ServiceAccount' cannot --as system:serviceaccount:kube-system:namespace-controller
check 'It cannot act as anyone else' nobody_else
guard 'It can act as trainee in the group customers' works
