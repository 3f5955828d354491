kubectl -n shop apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web}
spec:
  podSelector: {matchLabels: {run: web}}
  egress:
    - to: [{namespaceSelector: {}, podSelector: {matchExpressions: [{key: run, operator: In, values: [db, payments]}]}}]
      ports: [{port: 80}]
EOF
