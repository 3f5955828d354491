. /opt/orrery/lesson.sh
address=$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx)
shop() { curl -sS -m 1 --resolve "shop.example:443:$address" "${@:2}" "https://shop.example$1"; }
get() { curl -si -m 1 -H "Host: $1" "http://$address$2"; }
routes() {
  saying "The rules for $1.example lead to: "'\([.items[].spec.rules[]?
    | select(.host == "'"$1"'.example").http.paths[]?.backend.service.name] | unique | words)' \
    satisfies ingresses "[.items[].spec.rules[]? | select(.host == \"$1.example\").http.paths[].backend.service.name]
    | unique == [\"$1\"]"
}
# The second page of each is one that the controller would not send itself.
reaches_shop() {
  routes shop && prints 'Welcome to nginx' shop / -k &&
    saying '/ reaches shop, but /50x.html does not' shop /50x.html -kf
}
reaches_docs() {
  routes docs && prints 'It works' get docs.example / &&
    saying '/ reaches docs, but paths below it do not' prints 'URL was not found' get docs.example "/page/$RANDOM"
}
check 'All paths of https://shop.example reach shop' reaches_shop
check 'It presents shop.crt' saying 'The controller does not present that certificate for shop.example' \
  shop / --cacert /root/shop.crt
check 'All paths of http://docs.example reach docs' reaches_docs
other_hosts() {
  prints '^HTTP.* 404' get other.example / &&
    saying 'A rule is for another host, or for every host' satisfies ingresses \
      'all(.items[].spec.rules[]?; .http == null or (.host | IN("shop.example", "docs.example")))' &&
    no_other_hosts 'Welcome to nginx|It works' "$address" shop.example/
}
check 'Other hosts get a 404' other_hosts
keeps_port() { saying "Service $1 no longer has port $2, which its other clients use" satisfies service/$1 "any(.spec.ports[]; .port == $2)"; }
keep_ports() { keeps_port shop 80 && keeps_port docs 8080; }
guard 'The Services keep their ports' keep_ports
