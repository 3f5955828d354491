# Uses the other kind of path match.
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: listen}
spec:
  parentRefs: [{name: main}]
  hostnames: [listen.example.org]
  rules:
  - matches: [{path: {type: {{param.path.other}}, value: /feed}}]
    backendRefs: [{name: feed, port: 8080}]
    filters: [{type: URLRewrite, urlRewrite: {hostname: feed.internal}}]
  - matches: [{headers: [{name: {{param.header}}, value: never}]}]
    backendRefs: [{name: web, port: 80}]
  - matches: [{headers: [{name: {{param.header}}, value: always}]}]
    backendRefs: [{name: web-next, port: 80}]
  - backendRefs:
    - {name: web, port: 80, weight: {{param.canary.rest}}}
    - {name: web-next, port: 80, weight: {{param.canary.weight}}}
EOF
kubectl -n {{param.ns}} delete ingresses --all
