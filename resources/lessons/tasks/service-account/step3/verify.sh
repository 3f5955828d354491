. /opt/orrery/service-account.sh
granted() {
  allowed $account list services -n default && return
  conforms rolebindings '(.items | max_by(.metadata.creationTimestamp)) as $last | must($last; "has no RoleBinding yet"),
    ($last | "has RoleBinding \(.metadata.name), which gives \(.roleRef.kind) \(.roleRef.name) to \([.subjects[]?
      | "\(.kind) \([.namespace // empty, .name] | join(":"))"] | join(", ") | if . == "" then "nobody" end). It must give your Role to ServiceAccount default:inventory. Delete it, and create it again")' -n default
}
lists() {
  granted && uses_account || return
  kubectl exec deployment/inventory -- sh -c 'cd /var/run/secrets/kubernetes.io/serviceaccount &&
    curl -fs -m 1 --cacert ca.crt -H "Authorization: Bearer $(cat token)" \
      https://kubernetes.default.svc/api/v1/namespaces/default/services' ||
    found 'The pod of inventory has no token that the API server accepts. See automountServiceAccountToken in the pod and in its account'
}
nothing_elsewhere() {
  local namespace
  for namespace in kube-node-lease $(field rolebindings '.items[*].metadata.namespace' -A | tr ' ' '\n' | sort -u); do
    [ "$namespace" = default ] || only_rights '' $account "$namespace" || return
  done
}
check 'The pod lists Services with its own token' lists
guard 'It can do nothing else in default' only_rights '(get|list|watch) services' $account default
guard 'It has no permissions in other namespaces' nothing_elsewhere
guard 'ServiceAccount default has no permissions' only_rights '' system:serviceaccount:default:default default
