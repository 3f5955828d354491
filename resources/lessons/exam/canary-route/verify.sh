. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
address=$(field gateway/front '.status.addresses[0].value' $ns 2>/dev/null)
# reaches TRACK APP PATH [CURL FLAGS]
reaches() {
  saying "A request to $2 for $3${5:+ with the header} "'\(rtrimstr("\n")
    | if . == "" then "fails" else "reaches the \(.) version" end)' \
    prints "^$1\$" curl -fs -m 1 -H "Host: $2.example" "http://$address$3" "${@:4}"
}
# rules ROUTE FILTER
rules() {
  saying "The rules of $1 are: "'\([.spec.rules[] | ([.matches[] | .path.value + if .headers then " with a header" else "" end] | words)
    + " to " + ([.backendRefs[]? | "\(.name):\(.port) (weight \(.weight))"] | words)] | join("; "))' \
    satisfies "httproute/$1" "$2" $ns
}
always() { reaches "$@" && reaches "$@" && reaches "$@"; }
are_separate() { serves stable radio 80 radio-stable $ns && serves canary radio-canary 80 radio-canary $ns; }
is_split() {
  rules radio '[.spec.rules[] | select(any(.matches[]; .path.value == "/" and .headers == null))][0] |
    .backendRefs | all(.[]; .port == 80) and (map({(.name): .weight}) | add |
      length == 2 and .radio > 0 and .["radio-canary"] * {{param.share.stable}} == .radio * {{param.share.canary}})' &&
    reaches '(stable|canary)' radio /
}
header_wins() {
  backs radio-canary radio-canary $ns && always canary radio /news -H '{{param.header.name}}: {{param.header.value}}'
}
is_aborted() {
  rules podcasts 'all(.spec.rules[].backendRefs[]?; .name != "podcasts-canary" or .weight == 0)' &&
    reaches stable podcasts / && reaches stable podcasts /search
}
check 'Each version of radio has a Service of its own' are_separate
check 'The route gives the canary {{param.share.canary}}% of the requests' is_split
check 'Requests with the header reach the canary' header_wins
check 'Every request for podcasts reaches the stable version' is_aborted
{{#hard}}
billing_is_stable() {
  header_wins && always stable radio /billing/2 -H '{{param.header.name}}: {{param.header.value}}' &&
    rules radio 'any(.spec.rules[]; any(.matches[]; .headers == null and
      (.path.value | test("^/billing/?$"))) and all(.backendRefs[]; .name == "radio" or .weight == 0))'
}
check '/billing always reaches the stable version' billing_is_stable
{{/hard}}
guard 'The Deployments are unchanged' unchanged deployments '.items[*].metadata.generation' $ns
