# One policy for each direction of each flow, with match expressions.
policy() {
  kubectl -n {{param.ns}} create -f - <<EOF
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {generateName: flow-}, spec: {$1}}
EOF
}
is() { echo "{matchExpressions: [{key: $1, operator: In, values: [$2]}]}"; }
flow() {
  policy "podSelector: $(is tier $1), egress: [{to: [{podSelector: $(is tier $2)}], ports: [{port: $3}]}]"
  policy "podSelector: $(is tier $2), ingress: [{from: [{podSelector: $(is tier $1)}], ports: [{port: $3}]}]"
}
policy 'podSelector: {}, policyTypes: [Ingress]'
policy "podSelector: {}, policyTypes: [Egress], egress: [{ports: [{port: 53}, {port: 53, protocol: UDP}],
  to: [{namespaceSelector: $(is kubernetes.io/metadata.name kube-system), podSelector: $(is k8s-app kube-dns)}]}]"
flow web api {{param.api.port}}
flow api db 5432
policy "podSelector: $(is tier {{param.scraped.tier}}), ingress: [{ports: [{port: 9090}],
  from: [{namespaceSelector: $(is team observability), podSelector: $(is role scraper)}]}]"
