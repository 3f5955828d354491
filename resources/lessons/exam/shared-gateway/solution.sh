kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: public, namespace: edge}
spec:
  gatewayClassName: shared
  listeners:
  - name: http
    protocol: HTTP
    port: 80
    hostname: {{param.host}}
    allowedRoutes:
      namespaces: {from: Selector, selector: {matchLabels: {expose: public}}}
  - name: https
    protocol: HTTPS
    port: 443
    hostname: {{param.host}}
    tls: {certificateRefs: [{name: site-tls, namespace: certificates}]}
    allowedRoutes:
      namespaces: {from: Selector, selector: {matchLabels: {expose: public}}}
---
# The grant lives in the namespace of the Secret.
apiVersion: gateway.networking.k8s.io/v1beta1
kind: ReferenceGrant
metadata: {name: site-tls, namespace: certificates}
spec:
  from: [{group: gateway.networking.k8s.io, kind: Gateway, namespace: edge}]
  to: [{group: "", kind: Secret, name: site-tls}]
---
# sectionName attaches a route to one listener.
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: redirect, namespace: {{param.ns}}}
spec:
  parentRefs: [{name: public, namespace: edge, sectionName: http}]
  rules:
  - filters: [{type: RequestRedirect, requestRedirect: {scheme: https, statusCode: {{param.code}}}}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: site, namespace: {{param.ns}}}
spec:
  parentRefs: [{name: public, namespace: edge, sectionName: https}]
  rules:
  - matches: [{path: {type: PathPrefix, value: /api}}]
    filters: [{type: URLRewrite, urlRewrite: {path: {type: ReplacePrefixMatch, replacePrefixMatch: /}}}]
    backendRefs: [{name: api, port: 8080}]
{{#hard}}
  - matches: [{ {{param.preview.match}} }]
    backendRefs: [{name: preview, port: 80}]
  - backendRefs: [{name: site, port: 80}]
{{/hard}}
EOF
