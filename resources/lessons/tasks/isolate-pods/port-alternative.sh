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
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: frontend-to-api}
spec:
  podSelector: {matchExpressions: [{key: run, operator: In, values: [api]}]}
  ingress:
    - ports: [{port: http}]
      from:
        - namespaceSelector: {matchLabels: {team: shop}}
          podSelector: {matchExpressions: [{key: role, operator: In, values: [frontend]}]}
EOF
