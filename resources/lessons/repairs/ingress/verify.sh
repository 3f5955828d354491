. /opt/orrery/lesson.sh
address=$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx 2>/dev/null)
welcomes() { prints 'Welcome to nginx' curl -fsS -m 1 -H "Host:$1" "http://$address"; }
backends() { kubectl -n shop get ingresses -o 'jsonpath={..backend.service.name}'; }
routed() {
  welcomes shop.example && saying 'The Ingresses in shop lead to: \(words)' prints '^(storefront ?)+$' backends
}
check 'The controller routes shop.example to Service storefront' routed
guard 'Service storefront responds on port 80' serves nginx storefront 80 storefront -n shop
other_hosts() {
  no_other_hosts 'Welcome to nginx' "$address" shop.example/ &&
    saying 'A rule is for another host, or for every host' \
      satisfies ingresses 'all(.items[].spec.rules[]?; .http == null or .host == "shop.example")' -n shop
}
guard 'No other host is routed to it' other_hosts
