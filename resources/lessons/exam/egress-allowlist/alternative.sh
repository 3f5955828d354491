# One policy for each destination, and the range as a list of blocks.
k='kubectl -n {{param.ns}}'
allow() {
  $k create -f - <<< "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {generateName: payout-},
    spec: {podSelector: $(is app payout), policyTypes: [Egress], egress: [{to: [$1], ports: [$2]}]}}"
}
is() { echo "{matchExpressions: [{key: $1, operator: In, values: ['$2']}]}"; }
allow "{namespaceSelector: $(is kubernetes.io/metadata.name kube-system), podSelector: $(is k8s-app kube-dns)}" \
  '{port: 53}, {port: 53, protocol: UDP}'
for start in 0 64 128 192; do
  ((start >= {{param.gap.first}} && start <= {{param.gap.last}})) || allow "{ipBlock: {cidr: 192.168.64.$start/26}}" '{port: {{param.bank.port}}}'
done
allow "{namespaceSelector: $(is kubernetes.io/metadata.name books), podSelector: $(is app ledger)}" '{port: 7000}'
allow "{namespaceSelector: $(is audit true), podSelector: {}}" '{port: 9000, endPort: 9500}'
