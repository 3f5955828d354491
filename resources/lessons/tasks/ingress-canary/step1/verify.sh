. /opt/orrery/lesson.sh
address=$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx)
prefix=nginx.ingress.kubernetes.io
# The choice is random for each request.
sometimes() {
  for _ in $(seq 60); do [ "$(curl -s -m 1 -H 'Host: shop.example' "$address/cart")" = "$1" ] && return; done
  found "None of 60 requests was answered by $1"
}
both_answer() { sometimes v2 && sometimes v1; }
weighted() {
  satisfies ingresses "any(.items[] | select(any(.spec.rules[]?.http.paths[]?; .backend.service.name == \"shop-v2\"))
    | .metadata.annotations // {};
    (.[\"$prefix/canary-weight\"] // 0 | tonumber) * 5 == ([(.[\"$prefix/canary-weight-total\"] // 0 | tonumber), 100] | max))"
}
check 'An Ingress gives shop-v2 a weight of 20%' \
  saying 'Canary weights: \([.items[].metadata | .name as $name | .annotations // {} | to_entries[]
    | select(.key | contains("/canary-weight")) | "\($name) has \(.key | sub(".*/"; "")) \(.value)"] | words)' \
  weighted
check 'Both versions answer for shop.example' both_answer
guard 'shop is unchanged' saying 'Its rules or its settings for the controller have changed' \
  satisfies ingress/shop '[.spec.rules[] | .host, (.http.paths[] | .path, .pathType, .backend.service.name)]
    == ["shop.example", "/", "Prefix", "shop-v1"] and all(.metadata.annotations // {} | keys[]; startswith("nginx.") | not)'
