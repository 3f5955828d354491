. /opt/orrery/lesson.sh
address=$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx)
only_v2() {
  local path answer
  for path in / /cart /cart/{1..8}; do
    answer=$(curl -s -m 1 -H 'Host: shop.example' "$address$path")
    [ "$answer" != v1 ] || found 'v1 still answers' || return
    [ "$answer" = v2 ] || found 'A request reaches neither version' || return
  done
}
check 'Only v2 answers for shop.example' only_v2
check 'No Ingress is a canary' \
  saying 'Marked as a canary: \([.items[].metadata
    | select(.annotations["nginx.ingress.kubernetes.io/canary"] == "true").name] | words)' \
  satisfies ingresses 'all(.items[]; .metadata.annotations["nginx.ingress.kubernetes.io/canary"] != "true")'
