kubectl label namespace partner trusted=yes
kubectl -n shop apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web-out}
spec:
  podSelector: {matchExpressions: [{key: run, operator: In, values: [web]}]}
  egress:
    - to: [{namespaceSelector: {matchLabels: {trusted: "yes"}}, podSelector: {matchLabels: {run: payments}}}]
      ports: [{port: 80}]
EOF
