. /opt/orrery/lesson.sh
# calls NAMESPACE POD ADDRESS
calls() { kubectl -n "$1" exec "$2" -- curl -fs -m 0.5 "http://$3"; }
addresses() {
  kubectl -n shop get endpointslices -l "kubernetes.io/service-name=$1" -o json |
    jq -r '.items[] | .ports[0].port as $port | .endpoints[]? | select(.conditions.ready) | "\(.addresses[0]):\($port)"'
}
catalogs=$(addresses catalog)
proxy=$(field pod/proxy .status.podIP -n edge)
reaches_both() {
  local address answers=''
  for address in $catalogs; do
    answers+=$(calls shop deployment/storefront "$address") ||
      found 'A pod of the catalogue does not answer the storefront' || return
  done
  [[ $answers == *3.1* && $answers == *4.0* ]] || found 'A version of the catalogue is not behind its Service'
}
resolves() { kubectl -n shop exec deployment/storefront -- timeout 1 getent hosts catalog.shop.svc.cluster.local.; }
# closed NAMESPACE POD ADDRESS...
closed() {
  local address
  for address in "${@:3}"; do
    ! calls "$1" "$2" "$address" || found "A request from ${2#*/} to $address gets an answer" || return
  done
}
# A refusal means that the policies let the request through to a port on which nothing listens.
no_other_port() {
  local address
  for address in $catalogs; do
    [[ $(kubectl -n shop exec deployment/storefront -- curl -sS -m 0.5 "http://${address%:*}:81" 2>&1) != *'(7)'* ]] ||
      found 'The storefront reaches port 81 of the catalogue' || return
  done
}
# No pod can stand for the addresses outside the cluster.
no_range() {
  saying 'A policy opens a range of addresses' satisfies networkpolicies \
    'all(.items[].spec | .. | objects | .ipBlock | values; .cidr == "10.96.0.10/32")' -n shop
}
nothing_else() {
  closed shop deployment/catalog-v4 "$(addresses storefront | head -1)" "$proxy" && no_other_port && no_range
}
lockdown() {
  unchanged networkpolicy/default-deny .spec -n shop && unchanged networkpolicy/reports .spec -n shop &&
    ready pod/reports -n shop && ready pod/proxy -n edge
}
check 'The storefront reaches both versions of the catalogue' reaches_both
check 'The storefront has what it needs to start again' saying 'A new storefront pod would not find the catalogue' \
  resolves
guard 'The policies default-deny and reports are unchanged, and the pods reports and proxy run' lockdown
guard 'reports reaches neither the storefront nor the catalogue' \
  closed shop reports $catalogs "$(addresses storefront | head -1)"
guard 'edge does not reach the catalogue' closed edge proxy $catalogs
guard 'The storefront reaches neither reports nor edge' closed shop deployment/storefront \
  "$(field pod/reports .status.podIP -n shop)" "$proxy"
guard 'Nothing else has been opened' nothing_else
