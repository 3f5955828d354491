. /opt/orrery/service-account.sh
granted() {
  allowed $account list services -n default && return
  conforms rolebindings '(.items | max_by(.metadata.creationTimestamp)) as $last | must($last; "has no RoleBinding yet. Create it with `kubectl create rolebinding`"),
    ($last | "has RoleBinding \(.metadata.name), which gives \(.roleRef.kind) \(.roleRef.name) to \([.subjects[]?
      | "\(.kind) \([.namespace // empty, .name] | join(":"))"] | join(", ") | if . == "" then "nobody" end). It must give your Role to ServiceAccount default:inventory. Delete it, and create it again")' -n default
}
lists() {
  granted && uses_account || return
  kubectl exec deployment/inventory -- sh -c 'cd /var/run/secrets/kubernetes.io/serviceaccount &&
    curl -fs -m 1 --cacert ca.crt -H "Authorization: Bearer $(cat token)" \
      https://kubernetes.default.svc/api/v1/namespaces/default/services' ||
    found 'The pod of `inventory` has no token that the API server accepts. See `automountServiceAccountToken` in the pod and in its account'
}
nothing_elsewhere() {
  local namespace
  for namespace in kube-node-lease $(field rolebindings '.items[*].metadata.namespace' -A | tr ' ' '\n' | sort -u); do
    [ "$namespace" = default ] || only_rights '' $account "$namespace" || return
  done
}
# too_wide FILTER ADVICE COMMAND...: if the command fails, names a binding for the pods' accounts that the filter selects.
too_wide() {
  local binding
  "${@:3}" && return
  binding=$(kubectl get rolebindings,clusterrolebindings -n default -o json | jq -er 'first(.items[]
    | select(any(.subjects[]?.name; test("(^|:)(inventory|default)$")) and ('"$1"'))
    | "\(.kind) `\(.metadata.name)` gives \(.roleRef.kind) `\(.roleRef.name)` to `\([.subjects[].name] | join(", "))`")') &&
    found "$binding. $2"
}
check 'The pod lists Services with its own token' lists
guard 'It can do nothing else in default' too_wide '.roleRef.name | IN("view", "edit", "admin", "cluster-admin")' \
  'That role allows too much. Delete the binding, and bind your own Role' only_rights '(get|list|watch) services' $account default
guard 'It has no permissions in other namespaces' too_wide '.kind == "ClusterRoleBinding"' \
  'That applies in all namespaces. Delete it, and create a RoleBinding' nothing_elsewhere
guard 'ServiceAccount default has no permissions' too_wide 'any(.subjects[].name; endswith("default"))' \
  'Only `inventory` should get it. Delete the binding, and use `--serviceaccount`' only_rights '' system:serviceaccount:default:default default
