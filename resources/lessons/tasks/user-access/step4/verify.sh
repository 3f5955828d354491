. /opt/orrery/lesson.sh
# can RIGHT ARGS OF can-i...
can() {
  kubectl auth can-i --as auditor -n billing "${@:2}" && return
  conforms roles,rolebindings '[.items[] | select(any(.subjects[]?; .kind == "User" and .name == "auditor")).roleRef][0] as $role
    | must($role; "has no RoleBinding for the user `auditor` yet"),
      must($role.kind != "Role" or any(.items[]; .kind == "Role" and .metadata.name == $role.name);
        "binds auditor to Role \($role.name), but has no Role with that name"),
      "binds auditor to \($role.kind) \($role.name), which does not allow '"$1"'. Delete that role, and create it again"' -n billing
}
reads() { can 'get on pods' get pods && can 'list on pods' list pods; }
nothing_elsewhere() {
  local namespace
  for namespace in default $(field rolebindings '.items[*].metadata.namespace' -A | tr ' ' '\n' | sort -u); do
    [ "$namespace" = billing ] || only_rights '' auditor "$namespace" || return
  done
}
check 'auditor can get and list pods in billing' reads
check 'auditor can read their logs' can 'get on pods/log' get pods --subresource=log
guard 'auditor can do nothing else there' only_rights '(get|list|watch) pods(/log)?' auditor billing
guard 'auditor has no permissions in other namespaces' nothing_elsewhere
