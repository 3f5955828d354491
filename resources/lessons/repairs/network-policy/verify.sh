. /opt/orrery/lesson.sh
fetch() { kubectl -n "$1" exec "$2" -- wget -q -T 1 -O - "http://${3:-storefront.shop}" 2>&1; }
dropped() { saying "A request from $1/$2 to ${3:-storefront} does not time out" prints 'timed out' fetch "$@"; }
others_dropped() { dropped shop guest && dropped shop batch && dropped shop-test client && names_no_others; }
labels_of() { kubectl get "$@" --no-headers --show-labels | awk '{ printf "%s,", $NF }'; }
# No pod can stand for an address range or for a label that nothing has yet. The first rule had role=client.
names_no_others() {
  local known=role=client,$(labels_of namespace/shop pod/client -n shop)
  saying 'A rule is open to other addresses, namespaces or pods than client' satisfies networkpolicies '
    def labels: [(.matchLabels // {} | to_entries[] | "\(.key)=\(.value)"),
      (.matchExpressions[]? | if .operator == "In" then "\(.key)=\(.values[])" else select(.operator == "Exists").key end)];
    def among($list): labels - ($list | split(",") | . + map(split("=")[0])) == [];
    all(.items[].spec.ingress[]?.from[]?; (.podSelector | labels) != []
      and all(.podSelector, .namespaceSelector; among("'"$known"'")))' -n shop
}
address=$(kubectl -n shop get pods -l app=storefront -o 'jsonpath={.items[0].status.podIP}')
check 'client reaches storefront' prints nginx fetch shop client
guard 'Service storefront leads to the Deployment' backs storefront storefront -n shop
guard 'Requests from other pods time out, whatever their namespace' others_dropped
# A port that a policy allows would refuse the connection instead.
other_ports() {
  local port
  for port in $(kubectl -n shop get networkpolicies -o json |
    jq '[81, (.items[].spec.ingress[]?.ports[]? | .port, .endPort | numbers)] - [80] | unique[:4][]'); do
    dropped shop client "$address:$port" || return
  done
}
guard 'Requests to other ports time out' other_ports
