. /opt/orrery/lesson.sh
address=$(field gateway/shop '.status.addresses[0].value' 2>/dev/null)

programmed() {
  conforms gateway/shop 'must(any(.status.conditions[]; .type == "Programmed" and .status == "True"); if .spec.gatewayClassName == "orrery"
    then "is not Programmed yet" else "has gatewayClassName \(.spec.gatewayClassName). The class of this cluster is orrery" end),
    (.spec.listeners | must(any(.protocol == "HTTP" and .port == 80);
      "listens for \(map("\(.protocol) on port \(.port)") | join(", ")). It needs HTTP on port 80"))'
}

# Names the first mistake that keeps a route from working.
routes_are_sound() {
  local route
  conforms httproutes 'must(.items != []; "has no HTTPRoute yet. Complete route.yaml, and apply it")' || return
  for route in $(field httproutes '.items[*].metadata.name'); do
    conforms "httproute/$route" 'must(any(.spec.parentRefs[]; .name == "shop"); "has parentRefs \([.spec.parentRefs[]?.name] | shown). Name the Gateway shop there"),
      (.spec.hostnames | must(. == null or . == ["shop.example"]; "has hostnames \(shown). List only shop.example")),
      (.spec.rules[] | must(.backendRefs; "has a rule without backendRefs. In each rule, only the first field has a dash"),
        (.backendRefs[]? | must(.name | IN("storefront", "api"); "names the backend \(.name). The Services are storefront and api"),
          must(.port == 80; "uses port \(.port) of \(.name). That Service has port 80")))' || return
  done
}

get() { curl -s -m 1 -H "Host: ${2:-shop.example}" -w ' %{http_code}' "http://$address$1" | tr -d '\n'; }

# answers PATH BODY
answers() {
  local answer
  answer=$(get "$1")
  [ "$answer" != "$2 200" ] || return 0
  routes_are_sound || return
  case $answer in
    'storefront 200') found "$1 reaches storefront. No rule with the PathPrefix /api sends it to api yet" ;;
    'no such endpoint: '*) answer=${answer#*: }; found "$1 reaches api as ${answer% *}, which api does not know. Only paths under /api belong there, with that prefix replaced by /" ;;
    'orders 200') found "$1 reaches api as /orders. Replace only the prefix, with ReplacePrefixMatch" ;;
    *' 000') found "The Gateway does not answer a request for $1 yet" ;;
    *) found "The Gateway answers $1 with the status ${answer##* }. No rule leads from that path to its Service yet" ;;
  esac
}
storefront() { answers / storefront && answers /apiary storefront; }

other_hosts() {
  conforms httproutes '.items[] | .metadata.name as $name | .spec.hostnames[]?
    | must(. == "shop.example" or startswith("*"); "has an HTTPRoute \($name) for the host \(.). List only shop.example")' || return
  prints ' 404$' get / other.example &&
    no_other_hosts '^orders' "$address" shop.example/api/orders && no_other_hosts '^storefront' "$address" shop.example/ ||
    { routes_are_sound && found 'A route serves other hosts too. Without hostnames, it serves every host, so list shop.example there'; }
}

ingresses_are_kept() {
  saying 'An Ingress has been edited or deleted, and the customers need it. Restart the lesson' \
  satisfies ingresses '[.items[].metadata | select(.generation == 1 and (.name | IN("api", "storefront")))
    | .annotations["nginx.ingress.kubernetes.io/rewrite-target"]] == ["/$2", null]'
}

nothing_lost() {
  local since lost
  since=$(sed 's/^/--since-time=/' /opt/orrery/continued-at 2>/dev/null)
  lost=$(kubectl logs customers $since --request-timeout=3s | grep -m1 LOST) || return 0
  found "The log of customers says \"$lost\". That cannot be undone, so restart the lesson"
}

moved() {
  local log n used
  log=$(kubectl logs customers --request-timeout=3s)
  for n in 1 2 3; do
    used=$(grep "^customer $n uses" <<< "$log" | tail -1)
    [ "$used" = "customer $n uses $address" ] || found "${used^}, not the Gateway's $address. Customers look the name up every 30 seconds" || return
  done
}
