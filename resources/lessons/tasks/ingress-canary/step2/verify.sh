. /opt/orrery/lesson.sh
address=$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx)
only_v2() {
  for _ in $(seq 10); do [ "$(curl -s -m 1 -H 'Host: shop.example' "$address/cart")" = v2 ] || return 1; done
}
check 'Only v2 answers for shop.example' only_v2
check 'No Ingress is a canary' satisfies ingresses 'all(.items[]; .metadata.annotations["nginx.ingress.kubernetes.io/canary"] != "true")'
