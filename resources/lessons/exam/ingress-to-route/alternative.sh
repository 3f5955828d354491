# A route for each rule, with smaller weights in the same ratio.
k='kubectl -n {{param.ns}}'
route() {
  $k create -f - <<< "{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: $1},
    spec: {parentRefs: [{name: main, sectionName: http}], hostnames: [listen.example.org], rules: [$2]}}"
}
route split "{backendRefs: [{name: web-next, port: 80, weight: $(({{param.canary.weight}} / 10))},
  {name: web, port: 80, weight: $(({{param.canary.rest}} / 10))}]}"
for pair in always:web-next never:web; do
  route ${pair%:*} "{matches: [{path: {value: /}, headers: [{name: {{param.header}}, value: ${pair%:*}}]}],
    backendRefs: [{name: ${pair#*:}, port: 80}]}"
done
route feed '{matches: [{path: {type: {{param.path.route}}, value: /feed}}], backendRefs: [{name: feed, port: 8080}],
  filters: [{type: URLRewrite, urlRewrite: {hostname: feed.internal}}]}'
$k delete ingress web web-canary feed
