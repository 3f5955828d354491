kubectl -n backend apply -f - <<EOF
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: deny-all}
spec: {podSelector: {}, policyTypes: [Ingress]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: others}
spec:
  podSelector: {matchExpressions: [{key: run, operator: NotIn, values: [api]}]}
  ingress: [{}]
EOF
