. /opt/orrery/lesson.sh
address=$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx)
prefix=nginx.ingress.kubernetes.io
# The choice is random for each request.
sometimes() {
  for _ in $(seq 60); do [ "$(curl -s -m 1 -H 'Host: shop.example' "$address/cart")" = "$1" ] && return; done
  return 1
}
both_answer() { sometimes v2 && sometimes v1; }
weighted() {
  satisfies ingresses "any(.items[] | select(.spec.rules[0].http.paths[0].backend.service.name == \"shop-v2\")
    | .metadata.annotations // {};
    (.[\"$prefix/canary-weight\"] // 0 | tonumber) * 5 == ([(.[\"$prefix/canary-weight-total\"] // 0 | tonumber), 100] | max))"
}
check 'An Ingress gives shop-v2 a weight of 20%' weighted
check 'Both versions answer for shop.example' both_answer
guard 'shop still points to shop-v1' equals shop-v1 ingress/shop '.spec.rules[0].http.paths[0].backend.service.name'
