. /opt/orrery/lesson.sh
address=$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx)
get() { curl -si -m 1 -H 'Host: shop.example' "${@:2}" "http://$address$1"; }

# For `conforms`: an Ingress's annotation for ingress-nginx.
setting='def setting($key): .metadata.annotations["nginx.ingress.kubernetes.io/" + $key];
  def settings: [.metadata.annotations // {} | keys[] | select(startswith("kubectl.") | not)] | shown;'

# gets STATUS SUBJECT COMMAND...: the response that the command prints has this status.
gets() {
  local status
  status=$("${@:3}" | awk 'NR == 1 { print $2 }')
  [ "$status" = "$1" ] || found "$2 gets ${status:+the status }${status:-no answer}, not $1"
}

public() {
  prints 'shop page' get / && prints 'shop page' get /cart && prints 'shop page' get /administrators && return
  conforms ingress/shop "$setting"' (.metadata.annotations // {} | keys[] | must(startswith("nginx.") | not;
      "has an annotation that applies to the whole shop. Remove it: kubectl annotate ingress shop \(.)-")),
    must(any(.spec.rules[].http.paths[]; .path == "/"); "has lost the path /, which leads to port 5678 of the Service shop")' &&
    found 'Not every path outside /admin gets the shop page. The second Ingress must have only the path /admin'
}
