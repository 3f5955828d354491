. /opt/orrery/lesson.sh
# Every rule splits 9 to 1, and one of them takes all requests.
split='.items | length == 1 and (.[0].spec.rules | length > 0 and all(
  def weight(name): [.backendRefs[] | select(.name == name) | .weight] | add // 0;
  weight("storefront-canary") as $canary
  | $canary > 0 and weight("storefront") == 9 * $canary and ([.backendRefs[].weight] | add) == 10 * $canary))'
# serves SERVICE TAG: the Service selects pods of that release, and no others.
serves() {
  local selector
  selector=$(field "service/$1" .spec.selector -n shop | jq -r 'to_entries | map("\(.key)=\(.value)") | join(",")')
  saying "The pods behind $1 run: "'\([.items[].spec.containers[0].image] | unique | words)' \
    satisfies pods ".items | length > 0 and all(.spec.containers[0].image == \"registry.example/shop/storefront:$2\")" \
    -n shop -l "$selector"
}
canary_works() { serves storefront-canary 2.0 && prints '2.0, prices in EUR' responds storefront-canary 80 -n shop; }
check 'storefront-canary serves release 2.0, in euros' canary_works
check 'The only route sends 10% to the canary and 90% to storefront' \
  saying 'Routes: \(.items | length). Weights: \([.items[].spec.rules[]?
    | [.backendRefs[]? | "\(.name) \(.weight)"] | words] | join("; ") | words)' satisfies httproutes "$split" -n shop
guard 'The Service storefront serves release 1.4' serves storefront 1.4
