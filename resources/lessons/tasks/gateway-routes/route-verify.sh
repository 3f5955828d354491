. /opt/orrery/lesson.sh
address=$(field gateway/shop '.status.addresses[0].value')
# split STABLE CANARY PATH [CURL FLAGS]: this many of that many requests reach each backend.
split() {
  local answers stable canary
  answers=$(for request in $(seq $(($1 + $2))); do
    curl -fs -m 1 -H 'Host: shop.example.com' "http://$address$3" "${@:4}" || break
  done)
  stable=$(grep -cx stable <<< "$answers") canary=$(grep -cx canary <<< "$answers")
  [ "$stable $canary" = "$1 $2" ] ||
    found "Of $(($1 + $2)) requests for $3${5:+ with $5}, $stable reached stable and $canary reached canary"
}
beta() { split 0 5 /beta && split 0 5 /beta/cart && split 0 5 "/beta/items/$RANDOM"; }
header() { split 0 5 / -H 'X-Canary: always' && split 0 5 /cart -H 'X-Canary: always'; }
others() { split 16 4 / && split 16 4 /betamax -H 'X-Canary: not-always'; }
other_hosts() {
  no_other_hosts '^(stable|canary)' "$address" shop.example.com/ && no_other_hosts '^canary' "$address" shop.example.com/beta &&
    prints 404 curl -si -m 1 -H 'Host: other.example.com' -H 'X-Canary: always' "http://$address/" &&
    saying 'A route also names another host' satisfies httproutes \
      'all(.items[].spec.hostnames[]?; . == "shop.example.com" or startswith("*"))'
}
check 'Paths under /beta go to canary' beta
check 'X-Canary: always goes to canary' header
check 'Other requests are split 80% to 20%' others
check 'Other hosts get 404' other_hosts
