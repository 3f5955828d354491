. /opt/orrery/lesson.sh
# blocked NAMESPACE POD NAMESPACE POD [PORT]
blocked() {
  local address=$(field "pod/$4" .status.podIP -n "$3")
  [[ $(kubectl -n "$1" exec "$2" -- curl -sS -m 1 "$address:${5:-80}" 2>&1) == *'(28)'* ]] ||
    found "A connection from $1/$2 to port ${5:-80} of $3/$4 does not time out"
}
no_ingress() { blocked partner stranger shop db && blocked partner stranger shop web; }
no_egress() {
  local coredns=$(field pods '.items[0].metadata.name' -n kube-system -l k8s-app=kube-dns)
  blocked shop db partner payments && blocked shop web partner dropbox 53 && blocked shop web shop db &&
    blocked shop web kube-system "$coredns" 9153 && no_rule_for_anywhere
}
# The connections above are all TCP, so they miss a rule for UDP.
no_rule_for_anywhere() {
  saying 'An egress rule allows its ports to any destination' satisfies networkpolicies '
    all(.items[].spec.egress[]?; (.to // []) != [] and all(.to[];
      [(.podSelector, .namespaceSelector) // {} | .[][]] != [] or (.ipBlock.cidr // "/0" | endswith("/0") | not)))' -n shop
}
resolves() {
  kubectl -n shop exec "$1" -- timeout 2 getent hosts db.shop.svc.cluster.local. || found "$1 cannot look up db.shop"
}
both_resolve() { resolves web && resolves db; }
future_pods() {
  local types=$(kubectl -n shop get networkpolicies -o json |
    jq -c '[.items[].spec | select([.podSelector[][]] == []).policyTypes[]] | unique')
  [ "$types" = '["Egress","Ingress"]' ] || found 'No policy selects every pod, in at least one direction'
}
check 'Nothing gets in' no_ingress
check 'Nothing gets out' no_egress
check 'The same holds for future pods' future_pods
guard 'Names still resolve' both_resolve
