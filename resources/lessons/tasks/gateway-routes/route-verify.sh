. /opt/orrery/shop.sh
# A description of the matches that lead to canary alone, for a failed line.
advice=$(kubectl get httproutes -o json | jq -r '[.items[].spec.rules[] | select([.backendRefs[]?.name] == ["canary"]).matches[]
  | [(.path | select(.value != "/") | "\(.type) \(.value)"), (.headers[]? | "\(.name): \(.value)")] | join(" together with ")]
  | if . == [] then "No rule leads to canary alone yet" else "canary gets \(map(if . == "" then "every path" end) | join(", or "))" end
  | sub("^canary"; "Now canary")')
beta() { split 0 5 /beta && split 0 5 /beta/cart && split 0 5 "/beta/items/$RANDOM"; }
header() { split 0 5 / -H 'X-Canary: always' && split 0 5 /cart -H 'X-Canary: always'; }
others() { split 16 4 / && split 16 4 /betamax -H 'X-Canary: not-always'; }
check 'Paths under /beta go to canary' beta
check 'X-Canary: always goes to canary' header
guard 'Other requests are split 80% to 20%' others
guard 'Other hosts get 404' other_hosts
