. /opt/orrery/lesson.sh
ns={{param.ns}}
inside() { rolled_out deployment/$1 1 -n $ns >/dev/null && timeout 4 kubectl -n $ns exec deployment/$1 -- "${@:2}"; }
address=$(field service/inventory .spec.clusterIP -n depot)
servers=$(field endpointslices '.items[*].endpoints[?(@.conditions.ready==true)].addresses[0]' \
  -n kube-system -l kubernetes.io/service-name=kube-dns)
# Asks each replica, since they load a new Corefile at different times.
answers() {
  local server
  [ -n "$servers" ] || return
  for server in $servers; do dig +short +time=1 +tries=1 "@$server" "$1" | grep -Fx "$2" || return; done
}
has_alias() { answers {{param.alias}} "$address" && not prints "$address\\b" field configmap/coredns .data -n kube-system; }
logs_queries() {
  answers kubernetes.default.svc.cluster.local 10.96.0.1 &&
    prints 'A IN kubernetes\.default\.svc\.cluster\.local\.' kubectl -n kube-system logs -l k8s-app=kube-dns --tail=20
}
crawler_searches() {
  local file
  file=$(inside crawler cat /etc/resolv.conf) && grep -Eq 'ndots:{{param.ndots}}\b' <<< "$file" &&
    grep -Eq "^search.* $ns\.svc\.cluster\.local" <<< "$file" && grep -Eq '^search.* depot\.svc\.cluster\.local' <<< "$file" &&
    prints nginx inside crawler wget -q -T 2 -O - http://inventory
}
monitor_resolves() {
  equals true deployment/monitor .spec.template.spec.hostNetwork -n $ns &&
    prints nginx inside monitor wget -q -T 2 -O - http://inventory.depot.svc.cluster.local
}
{{#hard}}
has_host() {
  prints '^{{param.address}}\s.*license\.vendor\.example' inside crawler cat /etc/hosts &&
    not answers license.vendor.example {{param.address}}
}
has_own_server() { [ "$(inside outpost cat /etc/resolv.conf | grep -E '^(nameserver|search) +\S')" = 'nameserver 192.0.2.53' ]; }
{{/hard}}
check '{{param.alias}} follows the Service inventory' has_alias
check 'CoreDNS logs queries' logs_queries
check 'crawler has the search domain, and ndots {{param.ndots}}' crawler_searches
check 'monitor resolves Services from the host network' monitor_resolves
{{#hard}}
check 'Only crawler knows license.vendor.example' has_host
check 'outpost has one name server, and no search domains' has_own_server
{{/hard}}
