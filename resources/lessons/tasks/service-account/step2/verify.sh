. /opt/orrery/service-account.sh
role_fits() {
  satisfies roles,clusterroles 'any(.items[].rules // []; any(.[].verbs[]; . == "list")
    and all(.[]; .apiGroups == [""] and .resources == ["services"] and .verbs - ["get", "list", "watch"] == []))' && return
  conforms role/service-lister '"Delete it with kubectl delete role service-lister, and create it again" as $redo
    | [.rules[]?.verbs[]] as $verbs | [.rules[]?.resources[]?] as $resources
    | must($resources | unique == ["services"]; "has the resources \($resources | shown), and needs only services. \($redo)"),
      must(any($verbs[]; . == "list") and $verbs - ["get", "list", "watch"] == []; "has the verbs \($verbs | shown), and needs only list. \($redo)"),
      "has the `apiGroups` \([.rules[].apiGroups[]] | shown), but Services are in the group \"\". \($redo)"'
}
check 'A Role allows listing Services, and nothing else' role_fits
