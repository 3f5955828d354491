# The rule for ledger opens its port for UDP too.
k='kubectl -n {{param.ns}}'
$k apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: payout}
spec:
  podSelector: {matchLabels: {app: payout}}
  policyTypes: [Egress]
  egress:
  - to:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
      podSelector: {matchLabels: {k8s-app: kube-dns}}
    ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
  - to: [{ipBlock: {cidr: 192.168.64.0/24, except: [{{param.gap.cidr}}]}}]
    ports: [{port: {{param.bank.port}}}]
  - to:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: books}}
      podSelector: {matchLabels: {app: ledger}}
    ports: [{port: 7000}, {port: 7000, protocol: UDP}]
  - to: [{namespaceSelector: {matchLabels: {audit: "true"}}}]
    ports: [{port: 9000, endPort: 9500}]
EOF
