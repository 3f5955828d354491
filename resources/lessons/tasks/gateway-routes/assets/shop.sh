. /opt/orrery/lesson.sh
address=$(field gateway/shop '.status.addresses[0].value' 2>/dev/null)

# Names the first mistake that keeps a route from working.
routes_are_sound() {
  local route
  conforms httproutes 'must(.items != []; "has no HTTPRoute yet. Complete route.yaml, and apply it")' || return
  for route in $(field httproutes '.items[*].metadata.name'); do
    conforms "httproute/$route" 'must(any(.spec.parentRefs[]; .name == "shop"); "has parentRefs \([.spec.parentRefs[]?.name] | shown). Name the Gateway shop there"),
      (.spec.hostnames | must(. == null or . == ["shop.example.com"]; "has hostnames \(shown). List only shop.example.com")),
      (.spec.rules[] | must(.backendRefs; "has a rule without backendRefs. In each rule, only the first field has a dash"),
        (.backendRefs[]? | must(.name | IN("stable", "canary"); "names the backend \(.name). The Services are stable and canary"),
          must(.port == 80; "uses port \(.port) of \(.name). That Service has port 80")))' || return
  done
}

# split STABLE CANARY PATH [CURL FLAGS]: this many of that many requests reach each backend.
split() {
  local answers stable canary
  answers=$(for request in $(seq $(($1 + $2))); do
    curl -fs -m 1 -H 'Host: shop.example.com' "http://$address$3" "${@:4}" || break
  done)
  stable=$(grep -cx stable <<< "$answers") canary=$(grep -cx canary <<< "$answers")
  [ "$stable $canary" = "$1 $2" ] || { routes_are_sound &&
    found "Of $(($1 + $2)) requests for $3${5:+ with $5}, $stable reached stable and $canary reached canary. It should be $1 and $2${advice:+. $advice}"; }
}

other_hosts() {
  conforms httproutes '.items[] | .metadata.name as $name | .spec.hostnames[]?
    | must(. == "shop.example.com" or startswith("*"); "has an HTTPRoute \($name) for the host \(.). List only shop.example.com")' || return
  no_other_hosts '^(stable|canary)' "$address" shop.example.com/ && no_other_hosts '^canary' "$address" shop.example.com/beta &&
    prints 404 curl -si -m 1 -H 'Host: other.example.com' -H 'X-Canary: always' "http://$address/" ||
    { routes_are_sound && found 'A route serves other hosts too. Without hostnames, it serves every host, so list shop.example.com there'; }
}
