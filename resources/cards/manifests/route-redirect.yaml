goal: Create an HTTPRoute `<name>` on Gateway `edge` that redirects every request for `<name>.example.com` to HTTPS, with the status 301.
command: kubectl apply
level: 3
minutes: 2
topics: [cka/gateway]
view: network
setup: gateway edge
check: |-
  conforms httproute/<name> 'attached("edge"; "<name>.example.com"), must(any(.spec.rules[].matches[]; . == {path: {type: "PathPrefix", value: "/"}}); "has no rule for every request"), (.spec.rules[] | [.filters[]?.requestRedirect | values][0] | want("the redirect scheme"; .scheme; "https"), want(.statusCode; 301))'
manifest: |-
  apiVersion: gateway.networking.k8s.io/v1
  kind: HTTPRoute
  metadata:
    name: <name>
  spec:
    parentRefs:
    - {name: edge, sectionName: http}
    hostnames: [<name>.example.com]
    rules:
    - filters:
      - type: RequestRedirect
        requestRedirect: {scheme: https, statusCode: 301}
answer: kubectl apply -f <manifest>
note: The default status is 302. A `sectionName` keeps the redirect off an HTTPS listener, where it would loop.
alternative: |-
  sed 's/sectionName: http/port: 80/' <manifest> | kubectl apply -f -
nearMiss: |-
  sed 's/, statusCode: 301//' <manifest> | kubectl apply -f -
