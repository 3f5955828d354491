. /opt/orrery/lesson.sh
address=$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx)
only_v2() {
  local path answer
  for path in / /cart /cart/{1..8}; do
    answer=$(curl -s -m 1 -H 'Host: shop.example' "$address$path")
    [ "$answer" = v2 ] || { why_not && found "A request for $path is not answered by v2 yet"; } || return
  done
}
why_not() {
  field ingress/shop .metadata.name || found 'The main Ingress shop is gone, and a canary alone serves nothing. Apply shop.yaml' || return
  conforms ingress/shop '.spec.rules[].http.paths[].backend.service.name
    | must(. == "shop-v2"; "leads to the Service \(.). Change that to shop-v2 in shop.yaml, and apply the file")'
}
check 'Only v2 answers for shop.example' only_v2
check 'No Ingress is a canary' conforms ingresses '.items[].metadata
  | must(.annotations["nginx.ingress.kubernetes.io/canary"] != "true"; "still has the canary \(.name). Delete it once the Ingress shop leads to shop-v2")'
