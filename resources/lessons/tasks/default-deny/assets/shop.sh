. /opt/orrery/lesson.sh
# blocked NAMESPACE POD NAMESPACE POD [PORT]
blocked() {
  local address=$(field "pod/$4" .status.podIP -n "$3")
  [[ $(kubectl -n "$1" exec "$2" -- curl -sS -m 1 "$address:${5:-80}" 2>&1) == *'(28)'* ]] ||
    found "Pod $2 in $1 can still connect to port ${5:-80} of pod $4 in $3"
}
labels_of() { kubectl get "$@" --no-headers --show-labels | awk '{ printf "%s,", $NF }'; }

# policies_meet CONDITIONS: each policy of shop meets them. Connections miss UDP, other ports and peers that do not exist yet.
policies_meet() {
  local name
  for name in $(field networkpolicies '.items[*].metadata.name' -n shop); do
    conforms "networkpolicy/$name" '
      def labels: [(.matchLabels // {} | to_entries[] | "\(.key)=\(.value)"),
        (.matchExpressions[]? | if .operator == "In" then "\(.key)=\(.values[])" else select(.operator == "Exists").key end)];
      def among($list): labels - ($list | split(",") | . + map(split("=")[0])) == [];
      def egress_rules: .spec | select(.policyTypes | index("Egress")).egress[]?;
      def ingress_rules: .spec | select(.policyTypes | index("Ingress")).ingress[]?;
      '"$1" -n shop || return
  done
}

future_pods() {
  conforms networkpolicies 'must(.items != []; "has no NetworkPolicy yet. Complete deny.yaml, and apply it"),
    ([.items[].spec | select([.podSelector[]?[]] == []).policyTypes[]] | unique
      | must(. != []; "has no policy that selects every pod. Write podSelector: {}"),
        must(. == ["Egress", "Ingress"]; "is closed only for \(.[0]). List both Ingress and Egress in policyTypes"))' -n shop
}
no_ingress() {
  policies_meet 'must([ingress_rules] == []; "has an ingress rule, which lets something in. Remove it")' &&
    blocked partner stranger shop db && blocked partner stranger shop web
}
only_dns() {
  local dns=$(labels_of namespace kube-system)$(labels_of pods -n kube-system -l k8s-app=kube-dns)
  policies_meet 'egress_rules | must(.to; "has an egress rule without to, which allows every destination. Only the first field of a rule has a dash"),
    (.to[]? | must(.ipBlock.cidr == "10.96.0.10/32" or ([.podSelector, .namespaceSelector] | (map(labels) | add) != [] and all(among("'"$dns"'")));
      "allows egress to \(.ipBlock.cidr // ([.[] | labels[]] | shown) | sub("^none$"; "every pod")). CoreDNS has k8s-app=kube-dns, in kube-system")),
    must(.ports; "has an egress rule without ports, which allows every port. Put to and ports in one rule"),
    (.ports[]? | must((.port | IN(53, "dns", "dns-tcp")) and (.endPort // 53) == 53; "allows egress to port \(.endPort // .port | shown). DNS needs only 53"))'
}
no_egress() {
  local coredns=$(field pods '.items[0].metadata.name' -n kube-system -l k8s-app=kube-dns)
  only_dns && blocked shop db partner payments && blocked shop web partner dropbox 53 && blocked shop web shop db &&
    blocked shop web kube-system "$coredns" 9153
}

reaches() { kubectl -n shop exec web -- curl -fsS -m 1 -o /dev/null "$1"; }

names_nothing_else() {
  local known=$(labels_of namespaces shop partner kube-system)$(labels_of pods -A -l 'run in (web,db,payments)')
  known+=$(labels_of pods -n kube-system -l k8s-app=kube-dns)
  policies_meet '.spec | .ingress[]?.from[]?, .egress[]?.to[]?
    | must(.ipBlock.cidr == "10.96.0.10/32" or (.ipBlock == null and all(.podSelector, .namespaceSelector; among("'"$known"'")));
      "has a rule for \(.ipBlock.cidr // ([.[] | labels[]] | join(" with "))). This step needs only labels of the form run=NAME, and the namespace partner")'
}

# Names the usual reasons why a rule allows too much, and always fails.
why_open() {
  policies_meet '(egress_rules, ingress_rules) | must(.to or .from; "has a rule with only ports, which allows every peer. Remove the dash before ports"),
    must(.ports; "has a rule without ports, which allows every port"),
    (.ports[]? | must(.port | IN(53, 80, "dns", "dns-tcp"); "allows port \(.port | shown). This step needs only port 80")),
    ((.to // .from)[]? | must(.namespaceSelector != {}; "has an empty namespaceSelector, which matches every namespace"),
      must(.podSelector or (.namespaceSelector | labels | any(endswith("kube-system")));
        "has an entry with only a namespaceSelector, which allows all pods there. Put both selectors after one dash"))' && "$@"
}
egress_is_closed() {
  # One port that no rule should open, and each that a rule names.
  local port ports=$(kubectl -n shop get networkpolicies -o json |
    jq '[81, (.items[].spec | .. | objects | .port, .endPort | numbers)] - [53, 80] | unique[:4][]')
  for port in $ports; do blocked shop web partner payments $port && blocked shop web shop db $port || return; done
  blocked shop web partner stranger && blocked shop db partner payments && blocked shop web default payments &&
    blocked shop web partner dropbox 53
}
ingress_is_closed() {
  blocked partner stranger shop db && blocked default web shop db && blocked shop db shop web &&
    blocked partner payments shop web && blocked partner payments shop db
}
no_other_egress() { { egress_is_closed || why_open egress_is_closed; } && names_nothing_else; }
no_other_ingress() { ingress_is_closed || why_open ingress_is_closed; }

reaches_payments() {
  reaches payments.partner || { names_nothing_else && conforms networkpolicies '[.items[].spec.egress[]? | select(any(.to[]?; .podSelector.matchLabels.run == "payments"))]
    | must(. != []; "has no egress rule to the pods with run=payments yet"),
      must(any(.[].to[]; .namespaceSelector.matchLabels[]? == "partner"); "has a rule for run=payments, but its namespaceSelector does not name partner"),
      must(any(.[].ports[]?; .port == 80); "has a rule for run=payments, but not for port 80")' -n shop &&
    found 'web cannot connect to payments.partner. Its policy must select run=web, and the rule for DNS must stay'; }
}
