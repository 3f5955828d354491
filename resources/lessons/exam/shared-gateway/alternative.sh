# One route for each rule, attached by port, and a match expression for the namespaces.
create() {
  kubectl create -f - <<< "{apiVersion: gateway.networking.k8s.io/$1, kind: $2, metadata: {$3}, spec: {$4}}"
}
route() {
  create v1 HTTPRoute 'generateName: rule-, namespace: {{param.ns}}' \
    "parentRefs: [{name: public, namespace: edge, port: $1}], hostnames: [{{param.host}}], rules: [{$2}]"
}
shared='hostname: {{param.host}}, allowedRoutes: {namespaces: {from: Selector,
  selector: {matchExpressions: [{key: expose, operator: In, values: [public]}]}}}'
create v1beta1 ReferenceGrant 'name: edge, namespace: certificates' 'to: [{group: "", kind: Secret, name: site-tls}],
  from: [{group: gateway.networking.k8s.io, kind: Gateway, namespace: edge}]'
create v1 Gateway 'name: public, namespace: edge' "gatewayClassName: shared, listeners: [
  {name: secure, protocol: HTTPS, port: 443, $shared,
    tls: {mode: Terminate, certificateRefs: [{kind: Secret, name: site-tls, namespace: certificates}]}},
  {name: plain, protocol: HTTP, port: 80, $shared}]"
route 80 'filters: [{type: RequestRedirect, requestRedirect: {scheme: https, port: 443, statusCode: {{param.code}}}}]'
route 443 'backendRefs: [{name: site, port: 80}]'
route 443 'matches: [{ {{param.preview.match}} }], backendRefs: [{name: preview, port: 80}]'
route 443 'matches: [{path: {value: /api}}], backendRefs: [{name: api, port: 8080}],
  filters: [{type: URLRewrite, urlRewrite: {path: {type: ReplacePrefixMatch, replacePrefixMatch: /}}}]'
