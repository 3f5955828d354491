kubectl label namespace shop team=shop
kubectl -n backend apply -f - <<EOF
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: frontend-to-api}
spec:
  podSelector: {matchExpressions: [{key: run, operator: In, values: [api]}]}
  ingress:
    - from:
        - namespaceSelector: {matchLabels: {team: shop}}
          podSelector: {matchExpressions: [{key: role, operator: In, values: [frontend]}]}
EOF
