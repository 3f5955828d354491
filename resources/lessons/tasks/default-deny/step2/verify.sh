. /opt/orrery/shop.sh
reaches_db() {
  reaches db.shop && return
  conforms networkpolicies '([.items[].spec | select(.podSelector.matchLabels.run == "db").ingress[]?]
      | must(. != []; "has no policy that selects run=db and has an ingress rule yet. Complete db.yaml, and apply it"),
        must(any(.[].from[]?; .podSelector.matchLabels.run == "web"); "lets db accept \([.[].from[]?.podSelector.matchLabels] | shown). The client has run: web"),
        must(any(.[].ports[]?; .port == 80); "lets db accept the ports \([.[].ports[]?.port] | shown). It listens on 80"))' -n shop &&
    found 'db accepts web, but no egress rule lets web connect to db. Apply both policies of db.yaml'
}
check 'web reaches db' reaches_db
guard 'web reaches payments' reaches_payments
guard 'Nothing else gets out' no_other_egress
guard 'Nothing else gets in' no_other_ingress
