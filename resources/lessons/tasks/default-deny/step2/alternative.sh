kubectl -n shop apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web-out}
spec:
  podSelector: {matchExpressions: [{key: run, operator: In, values: [web]}]}
  egress:
    - {to: [{podSelector: {matchLabels: {run: db}}}], ports: [{port: 80}]}
    - to: [{namespaceSelector: {matchLabels: {trusted: "yes"}}, podSelector: {matchLabels: {run: payments}}}]
      ports: [{port: 80}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db-in}
spec:
  podSelector: {matchLabels: {run: db}}
  ingress: [{from: [{podSelector: {matchLabels: {run: web}}}], ports: [{port: 80}]}]
EOF
