. /opt/orrery/lesson.sh
show_expected
ns='-n {{param.ns}}'
declare -A address
while read -r name ip; do address[$name]=$ip; done < <(
  field pods 'range .items[*]}{.metadata.name} {.status.podIP}{"\n"}{end' -A 2>/dev/null
)
inside() { timeout 3 kubectl $ns exec "$1" -- "${@:2}" 2>&1; }
request() { inside "$1" wget -q -T 1 -O - "http://${address[$2]}:$3"; }
# open|closed FROM TO PORT
open() { yields "A request from $1 to port $3 of $2" up request "$@"; }
closed() { times_out "A request from $1 to port $3 of $2" request "$@"; }
# names_pods: a jq filter that is true of a peer with a pod selector that is not empty.
names_pods='(.podSelector | (.matchLabels | length) + (.matchExpressions | length) > 0)'

isolated() { closed payout clerk 8080 && open clerk payout 8080 && open clerk drafts 8080; }
dns_only() {
  local server
  server=$(field pods '.items[0].status.podIP' -l k8s-app=kube-dns -n kube-system)
  saying 'payout can connect to port 9153 of a DNS pod; expected port 53 only' not inside payout nc -z -w 1 "$server" 9153 &&
    succeeds 'Connecting from payout to TCP port 53 of a DNS pod' inside payout nc -z -w 1 "$server" 53 &&
    succeeds 'A lookup over UDP in payout' inside payout nslookup kubernetes.default.svc.cluster.local &&
    conforms networkpolicies '.items[] | within("the policy \(.metadata.name)"; .spec.egress[]? |
      must(.to | length > 0; "has a rule for every destination; expected each rule to name its peers"),
      (select(any(.ports[]?; .port == 53)).to[]? | accept("the peer for port 53"; .; '"$names_pods"'; "only the DNS pods")))' $ns
}
# Most of the range has no server, so the blocks are evaluated for it and for the addresses around it.
bank() {
  open payout bank {{param.bank.port}} && closed payout bank {{param.bank.other}} && closed payout bank 7000 &&
    conforms networkpolicies '
    def number: split(".") | reduce (.[] | tonumber) as $byte (0; . * 256 + $byte);
    def holds($ip): split("/") | pow(2; 32 - (.[1] | tonumber)) as $size | (.[0] | number / $size | floor) == ($ip / $size | floor);
    ("192.168.64.0" | number) as $base | accept("IP blocks"; [.items[].spec.egress[]?.to[]?.ipBlock | select(.)]; . as $blocks
      | [range(-1; 257) | select(($base + .) as $ip | any($blocks[]; (.cidr | holds($ip)) and (any(.except[]?; holds($ip)) | not)))]
      == [range(256) | select(. < {{param.gap.first}} or . > {{param.gap.last}})]; "192.168.64.0/24 except {{param.gap.cidr}}")' $ns
}
ledger() {
  closed payout ledger {{param.bank.port}} && open payout ledger 7000 && closed payout drafts 7000 && closed payout copy 7000
}
{{#hard}}
audit() {
  closed payout copy 9501 && open payout copy 9000 && open payout copy 9250 && open payout copy 9500 &&
    closed payout copy 8443 && closed payout ledger 9000 && conforms networkpolicies \
      'must(any(.items[].spec.egress[]?.to[]?; (.namespaceSelector | tojson | contains("\"audit\"")) and ('"$names_pods"' | not));
        "has no rule for all pods of the namespaces with the label audit; expected a namespaceSelector alone")' $ns
}
{{/hard}}
same_labels() {
  local namespace pod
  for namespace in {{param.ns}} books records; do unchanged namespace/$namespace .metadata.labels || return; done
  for pod in {{param.ns}}/{payout,clerk} books/{ledger,drafts} records/copy; do
    unchanged pod/${pod#*/} .metadata.labels -n ${pod%/*} || return
  done
}
check 'Only the egress of payout is isolated' isolated
check 'It reaches the DNS pods, on port 53 only' dns_only
check 'It reaches port {{param.bank.port}} of the bank, outside {{param.gap.cidr}}' bank
check 'It reaches port 7000 of ledger in books, and of no other pod' ledger
{{#hard}}
check 'It reaches the ports 9000 to 9500 in audited namespaces only' audit
{{/hard}}
guard 'The labels of the pods and namespaces are unchanged' same_labels
