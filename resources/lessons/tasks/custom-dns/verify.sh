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
    grep -Fx "$2" <<< "$answer" || found "For $1, the server $server answers: ${answer:-no address}" || return
  done
}
check 'Every DNS server resolves ledger.corp.example to 192.0.2.25' answers ledger.corp.example 192.0.2.25
check 'The pod client gets that address' saying 'In client, the name does not resolve to that address' \
  prints '192\.0\.2\.25\b' lookup ledger.corp.example
check 'Service names resolve' answers kubernetes.default.svc.cluster.local 10.96.0.1
guard 'Other names do not resolve to 192.0.2.25' saying 'wiki.corp.example resolves to it too' \
  not answers wiki.corp.example 192.0.2.25
