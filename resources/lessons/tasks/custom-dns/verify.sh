. /opt/orrery/lesson.sh
lookup() { kubectl exec client -- timeout 2 nslookup "$1"; }
servers=$(field endpointslices '.items[*].endpoints[?(@.conditions.ready==true)].addresses[0]' \
  -n kube-system -l kubernetes.io/service-name=kube-dns)
# answers NAME ADDRESS: asks each replica itself, since they load a new Corefile at different times.
answers() {
  local server answer
  [ -n "$servers" ] || found 'No pod of CoreDNS is ready. kubectl -n kube-system logs deploy/coredns shows a mistake in the Corefile' || return
  for server in $servers; do
    answer=$(dig +short +time=1 +tries=1 "@$server" "$1" | grep -E '^[0-9.]+$' | sort -u)
    [ "$answer" = "$2" ] || found "The CoreDNS pod at $server gives ${answer:-no address} for $1. $3" || return
  done
}
loaded() {
  local waiting='It has not loaded your Corefile yet'
  answers ledger.corp.example 192.0.2.25 "$waiting" && return
  conforms configmap/coredns 'must(.data.Corefile; "has lost its key Corefile. Your file must have exactly that name"),
    must(any(.data[]; contains("192.0.2.25")); "in kube-system does not have your block yet")' -n kube-system &&
    answers ledger.corp.example 192.0.2.25 "$waiting"
}
check 'Every DNS server resolves ledger.corp.example to 192.0.2.25' loaded
check 'The pod client gets that address' saying 'In client, the name does not resolve to that address' \
  prints '192\.0\.2\.25\b' lookup ledger.corp.example
check 'Service names resolve' answers kubernetes.default.svc.cluster.local 10.96.0.1 'The block .:53 must stay as it was'
# Besides similar names, each name on a line of the configuration that could define one.
no_others() {
  not_resolved $(similar_names ledger.corp.example) corp.example $(kubectl -n kube-system get configmap coredns -o json |
    jq -r '.data[] | split("\n")[] | sub("#.*"; "") | select(test("192[.]0[.]2[.]25|rewrite "))
      | scan("(?:^| )([a-z][a-z0-9.-]*)(?= |$)")[0] | rtrimstr(".")' | sort -u |
    grep -Evx 'ledger\.corp\.example|.*\.cluster\.local|rewrite|name|exact|stop|answer|auto')
}
guard 'No other new name resolves' no_others
