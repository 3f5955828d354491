. /opt/orrery/lesson.sh
show_expected
ns='-n {{param.ns}}'
address=$(field gateway/front '.status.addresses[0].value' $ns 2>/dev/null)
# reaches TRACK APP PATH [CURL FLAGS]
reaches() {
  yields_match "A request to $2 for $3${5:+ with the header}" "^($1)\$" "the ${1/|/ or } version" \
    curl -fsS -m 1 -H "Host: $2.example" "http://$address$3" "${@:4}"
}
# rules ROUTE CONDITIONS
rules() { conforms "httproute/$1" ".spec.rules | $2" $ns; }
always() { reaches "$@" && reaches "$@" && reaches "$@"; }
are_separate() { serves stable radio 80 radio-stable $ns && serves canary radio-canary 80 radio-canary $ns; }
is_split() {
  rules radio 'one(.[] | select(any(.matches[]; .path.value == "/" and .headers == null))) |
    must(.; "has no rule for / without a header; expected one that splits the requests"), (.backendRefs |
    want("backend ports"; map(.port) | unique; [80]), accept("weights"; map({(.name): .weight}) | add;
      length == 2 and .radio > 0 and .["radio-canary"] * {{param.share.stable}} == .radio * {{param.share.canary}};
      "{{param.share.stable}} for radio to {{param.share.canary}} for radio-canary"))' && reaches 'stable|canary' radio /
}
header_wins() {
  backs radio-canary radio-canary $ns && always canary radio /news -H '{{param.header.name}}: {{param.header.value}}'
}
is_aborted() {
  rules podcasts 'want("weight for podcasts-canary"; [.[].backendRefs[]? | select(.name == "podcasts-canary").weight] - [0]; [])' &&
    reaches stable podcasts / && reaches stable podcasts /search
}
check 'Each version of radio has a Service of its own' are_separate
check 'The route gives the canary {{param.share.canary}}% of the requests' is_split
check 'Requests with the header reach the canary' header_wins
check 'Every request for podcasts reaches the stable version' is_aborted
{{#hard}}
billing_is_stable() {
  header_wins && always stable radio /billing/2 -H '{{param.header.name}}: {{param.header.value}}' &&
    rules radio 'must(any(.[]; any(.matches[]; .headers == null and (.path.value | test("^/billing/?$"))) and
      all(.backendRefs[]; .name == "radio" or .weight == 0));
      "has no rule that sends /billing without a header to radio alone; expected one")'
}
check '/billing always reaches the stable version' billing_is_stable
{{/hard}}
guard 'The Deployments are unchanged' unchanged deployments '.items[*].metadata.generation' $ns
