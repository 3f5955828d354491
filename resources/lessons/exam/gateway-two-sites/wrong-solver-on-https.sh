# Attaches the route for solver to every listener, so it takes HTTPS requests too.
k='kubectl -n {{param.ns}}'
for site in shop pay; do
  $k create secret tls $site-tls --cert=/root/tls/$site.crt --key=/root/tls/$site.key
  $k patch gateway front --type=json -p "[{op: add, path: /spec/listeners/-, value: {name: $site, protocol: HTTPS,
    port: 443, hostname: $site.{{param.domain}}, tls: {certificateRefs: [{name: $site-tls}]}}}]"
done
$k patch httproute shop --type=merge -p 'spec: {parentRefs: [{name: front, sectionName: shop}]}'
$k create -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: pay}
spec:
  parentRefs: [{name: front, sectionName: pay}]
  rules:
  - backendRefs: [{name: checkout, namespace: payments, port: 8443}]
    filters:
    - type: ResponseHeaderModifier
      responseHeaderModifier: {set: [{name: {{param.header.name}}, value: {{param.header.value}}}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: redirect}
spec:
  parentRefs: [{name: front, sectionName: http}]
  rules:
  - filters: [{type: RequestRedirect, requestRedirect: {scheme: https, statusCode: {{param.code}}}}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: solver}
spec:
  parentRefs: [{name: front}]
  hostnames: [shop.{{param.domain}}, pay.{{param.domain}}]
  rules:
  - matches: [{path: {type: PathPrefix, value: /.well-known}}]
    backendRefs: [{name: solver, port: 8089}]
EOF
kubectl -n payments create -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1beta1
kind: ReferenceGrant
metadata: {name: checkout}
spec:
  from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: {{param.ns}}}]
  to: [{group: "", kind: Service, name: checkout}]
EOF
