. /opt/orrery/lesson.sh
# blocked NAMESPACE POD NAMESPACE POD [PORT]
blocked() {
  local address=$(field "pod/$4" .status.podIP -n "$3")
  [[ $(kubectl -n "$1" exec "$2" -- curl -sS -m 1 "$address:${5:-80}" 2>&1) == *'(28)'* ]] ||
    found "A connection from $1/$2 to port ${5:-80} of $3/$4 does not time out"
}
no_ingress() { blocked partner stranger shop db && blocked partner stranger shop web && no_ingress_rule; }
no_egress() {
  local coredns=$(field pods '.items[0].metadata.name' -n kube-system -l k8s-app=kube-dns)
  blocked shop db partner payments && blocked shop web partner dropbox 53 && blocked shop web shop db &&
    blocked shop web kube-system "$coredns" 9153 && only_dns
}
labels_of() { kubectl get "$@" --no-headers --show-labels | awk '{ printf "%s,", $NF }'; }
# The connections above miss UDP, other ports and other peers, so read the rules too.
only_dns() {
  local dns=$(labels_of namespace kube-system)$(labels_of pods -n kube-system -l k8s-app=kube-dns)
  saying 'An egress rule allows more than port 53 of CoreDNS' satisfies networkpolicies '
    def labels: [(.matchLabels // {} | to_entries[] | "\(.key)=\(.value)"),
      (.matchExpressions[]? | if .operator == "In" then "\(.key)=\(.values[])" else select(.operator == "Exists").key end)];
    def among($list): labels - ($list | split(",") | . + map(split("=")[0])) == [];
    all(.items[].spec | select(.policyTypes | index("Egress")).egress[]?;
      (.ports // [{}] | all((.port | IN(53, "dns", "dns-tcp")) and (.endPort // 53) == 53))
      and (.to // [{}] | all(.ipBlock.cidr == "10.96.0.10/32" or ([.podSelector, .namespaceSelector]
        | (map(labels) | add) != [] and all(among("'"$dns"'"))))))' -n shop
}
no_ingress_rule() {
  saying 'A policy has a rule that lets something in' satisfies networkpolicies \
    '[.items[].spec | select(.policyTypes | index("Ingress")).ingress[]?] == []' -n shop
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
