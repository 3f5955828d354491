# One HTTPS listener with both certificates, one of them kept in payments, and routes that attach by port and hostname.
k='kubectl -n {{param.ns}}'
$k create secret tls shop --cert=/root/tls/shop.crt --key=/root/tls/shop.key
kubectl -n payments create secret tls pay --cert=/root/tls/pay.crt --key=/root/tls/pay.key
kubectl -n payments create -f - <<< '{apiVersion: gateway.networking.k8s.io/v1beta1, kind: ReferenceGrant,
  metadata: {name: certificate}, spec: {to: [{group: "", kind: Secret, name: pay}],
  from: [{group: gateway.networking.k8s.io, kind: Gateway, namespace: {{param.ns}}}]}}'
$k patch gateway front --type=json -p '[{op: add, path: /spec/listeners/-, value: {name: https, protocol: HTTPS,
  port: 443, tls: {certificateRefs: [{name: shop}, {name: pay, namespace: payments}]}}}]'
$k delete httproute shop
# route NAME PORT HOSTNAMES RULE
route() {
  $k create -f - <<< "{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: $1},
    spec: {parentRefs: [{name: front, port: $2}], hostnames: [$3], rules: [$4]}}"
}
both='shop.{{param.domain}}, pay.{{param.domain}}'
route shop 443 shop.{{param.domain}} '{backendRefs: [{name: shop, port: 80}]}'
route pay 443 pay.{{param.domain}} '{backendRefs: [{name: checkout, namespace: payments, port: 8443}], filters: [{
  type: ResponseHeaderModifier, responseHeaderModifier: {add: [{name: {{param.header.name}}, value: {{param.header.value}}}]}}]}'
route upgrade 80 "$both" '{filters: [{type: RequestRedirect,
  requestRedirect: {scheme: https, port: 443, statusCode: {{param.code}}}}]}'
route solver 80 "$both" '{matches: [{path: {value: /.well-known}}], backendRefs: [{name: solver, port: 8089}]}'
kubectl -n payments create -f - <<< '{apiVersion: gateway.networking.k8s.io/v1beta1, kind: ReferenceGrant,
  metadata: {name: routes}, spec: {to: [{group: "", kind: Service, name: checkout}],
  from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: {{param.ns}}}]}}'
