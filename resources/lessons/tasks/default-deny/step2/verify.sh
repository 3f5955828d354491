. /opt/orrery/lesson.sh
reaches() {
  local said
  said=$(kubectl -n shop exec web -- curl -fsS -m 1 -o /dev/null "$1" 2>&1) || found "web gets: ${said%%$'\n'*}"
}
# blocked NAMESPACE POD NAMESPACE POD [PORT]
blocked() {
  local address=$(field "pod/$4" .status.podIP -n "$3")
  [[ $(kubectl -n "$1" exec "$2" -- curl -sS -m 1 "$address:${5:-80}" 2>&1) == *'(28)'* ]] ||
    found "A connection from $1/$2 to port ${5:-80} of $3/$4 does not time out"
}
# One port that no rule should open, and each that a rule names.
other_ports=$(kubectl -n shop get networkpolicies -o json |
  jq '[81, (.items[].spec | .. | objects | .port, .endPort | numbers)] - [53, 80] | unique[:4][]')
labels_of() { kubectl get "$@" --no-headers --show-labels | awk '{ printf "%s,", $NF }'; }
# No pod can stand for an address range or for a label that nothing has yet.
names_nothing_else() {
  local known=$(labels_of namespaces shop partner kube-system)$(labels_of pods -A -l 'run in (web,db,payments)')
  known+=$(labels_of pods -n kube-system -l k8s-app=kube-dns)
  saying 'A rule is open to addresses, namespaces or pods that the task does not name' satisfies networkpolicies '
    def labels: [(.matchLabels // {} | to_entries[] | "\(.key)=\(.value)"),
      (.matchExpressions[]? | if .operator == "In" then "\(.key)=\(.values[])" else select(.operator == "Exists").key end)];
    def among($list): labels - ($list | split(",") | . + map(split("=")[0])) == [];
    all(.items[].spec | .ingress[]?.from[]?, .egress[]?.to[]?; .ipBlock.cidr == "10.96.0.10/32"
      or (.ipBlock == null and all(.podSelector, .namespaceSelector; among("'"$known"'"))))' -n shop
}
no_other_egress() {
  local port
  for port in $other_ports; do blocked shop web partner payments $port && blocked shop web shop db $port || return; done
  blocked shop web partner stranger && blocked shop db partner payments && blocked shop web default payments &&
    blocked shop web partner dropbox 53 && names_nothing_else
}
no_other_ingress() {
  blocked partner stranger shop db && blocked default web shop db && blocked shop db shop web &&
    blocked partner payments shop web && blocked partner payments shop db
}
check 'web reaches db' reaches db.shop
check 'web reaches payments' reaches payments.partner
guard 'Nothing else gets out' no_other_egress
guard 'Nothing else gets in' no_other_ingress
