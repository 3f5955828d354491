. /opt/orrery/shop.sh
shares() {
  local advice
  advice="The weights are $(kubectl get httproutes -o json | jq -r '[.items[].spec.rules[].backendRefs // [] | map("\(.weight) for \(.name)") | join(" and ")] | join(", and in another rule ")')"
  split 16 4 /
}
check 'Requests are split 80% to 20%' shares
guard 'Other hosts get 404' other_hosts
