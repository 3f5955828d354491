. /opt/orrery/shop.sh
answers() {
  [ -n "$address" ] || found 'There is no Gateway shop with an address yet' || return
  curl -sS -m 1 "http://$address:80" || found "Nothing answers on port 80 of $address yet"
}
check 'A controller has set up the Gateway shop' conforms gateway/shop '
  must(any(.status.conditions[]; .type == "Programmed" and .status == "True"); if .spec.gatewayClassName == "orrery"
    then "is not Programmed yet" else "has gatewayClassName \(.spec.gatewayClassName). The class of this cluster is orrery" end)'
check 'It has an HTTP listener on port 80' conforms gateway/shop '.spec.listeners
  | must(any(.protocol == "HTTP" and .port == 80); "listens for \(map("\(.protocol) on port \(.port)") | join(", ")). It needs HTTP on port 80")'
check 'Its address answers on port 80' answers
