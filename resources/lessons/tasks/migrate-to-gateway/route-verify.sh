. /opt/orrery/lesson.sh
address=$(field gateway/shop '.status.addresses[0].value' 2>/dev/null)
answered='gets \(if test(" [1-5]..$") | not then "no answer" else "the status \(.[-3:]) and \(.[:-4][:40] | tojson)" end)'
get() { curl -s -m 1 -H "Host: ${2:-shop.example}" -w ' %{http_code}' "http://$address$1" | tr -d '\n'; }
# answers PATH BODY
answers() { saying "$1 $answered" prints "^$2 200\$" get "$1"; }
storefront() { answers / storefront && answers /apiary storefront; }
api() { answers /api/orders orders && answers /api/stock/7 stock; }
check 'The Gateway shop is programmed' \
  saying '\(first(.status.conditions[]? | select(.status != "True") | "It is not \(.type): \(.message)")
    // "No controller has acted on it")' equals True gateway/shop '.status.conditions[?(@.type=="Programmed")].status'
check 'Paths under /api reach api, without that prefix' api
check 'Other paths reach storefront' storefront
other_hosts() {
  saying "other.example $answered" prints ' 404$' get / other.example &&
    no_other_hosts '^orders' "$address" shop.example/api/orders && no_other_hosts '^storefront' "$address" shop.example/ &&
    saying 'A route also names another host' satisfies httproutes \
      'all(.items[].spec.hostnames[]?; . == "shop.example" or startswith("*"))'
}
check 'Other hosts get 404' other_hosts
guard 'The Ingresses are as they were' saying 'An Ingress has been edited or deleted' \
  satisfies ingresses '[.items[].metadata | select(.generation == 1 and (.name | IN("api", "storefront")))
    | .annotations["nginx.ingress.kubernetes.io/rewrite-target"]] == ["/$2", null]'
since=$(sed 's/^/--since-time=/' /opt/orrery/continued-at 2>/dev/null)
guard 'No customer has lost a request' saying 'The log of the pod customers has a line with LOST' \
  not prints LOST kubectl logs customers $since
