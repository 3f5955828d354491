. /opt/orrery/shop.sh
resolves() { kubectl -n shop exec "$1" -- timeout 2 getent hosts db.shop.svc.cluster.local.; }
both_resolve() {
  resolves web && resolves db && return
  only_dns && conforms networkpolicies '[.items[].spec.egress[]?] | must(. != []; "has no egress rule yet. Add it to deny.yaml, and apply the file"),
    must(any(.[].to[]; .namespaceSelector); "has a rule without a namespaceSelector, which looks for CoreDNS in shop"),
    must(any(.[].ports[]; .protocol == "UDP"); "allows port 53 only over TCP. Queries use UDP first")' -n shop &&
    found 'web or db cannot look up db.shop. The rule belongs in the policy that selects every pod'
}
check 'Names resolve in shop' both_resolve
guard 'Nothing else gets out' no_egress
guard 'Nothing gets in' no_ingress
guard 'The same holds for future pods' future_pods
