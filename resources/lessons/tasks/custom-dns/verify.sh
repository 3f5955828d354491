. /opt/orrery/lesson.sh
lookup() { kubectl exec client -- timeout 2 nslookup "$1"; }
servers=$(field endpointslices '.items[*].endpoints[?(@.conditions.ready==true)].addresses[0]' \
  -n kube-system -l kubernetes.io/service-name=kube-dns)
# answers NAME ADDRESS: asks each replica itself, since they load a new Corefile at different times.
answers() {
  local server answer
  [ -n "$servers" ] || found 'No DNS server is ready' || return
  for server in $servers; do
    answer=$(dig +short +time=1 +tries=1 "@$server" "$1")
    [ "$(grep -E '^[0-9.]+$' <<< "$answer" | sort -u)" = "$2" ] || found "For $1, the server $server answers: ${answer:-no address}" || return
  done
}
check 'Every DNS server resolves ledger.corp.example to 192.0.2.25' answers ledger.corp.example 192.0.2.25
check 'The pod client gets that address' saying 'In client, the name does not resolve to that address' \
  prints '192\.0\.2\.25\b' lookup ledger.corp.example
check 'Service names resolve' answers kubernetes.default.svc.cluster.local 10.96.0.1
# Besides similar names, each name on a line of the configuration that could define one.
no_others() {
  not_resolved $(similar_names ledger.corp.example) corp.example $(kubectl -n kube-system get configmap coredns -o json |
    jq -r '.data[] | split("\n")[] | sub("#.*"; "") | select(test("192[.]0[.]2[.]25|rewrite "))
      | scan("(?:^| )([a-z][a-z0-9.-]*)(?= |$)")[0] | rtrimstr(".")' | sort -u |
    grep -Evx 'ledger\.corp\.example|.*\.cluster\.local|rewrite|name|exact|stop|answer|auto')
}
guard 'No other new name resolves' no_others
