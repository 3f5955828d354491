# Anyone who can run a pod can give it these labels.
kubectl -n shop apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web}
spec:
  podSelector: {matchLabels: {run: web}}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector: {matchLabels: {run: db}}
        - namespaceSelector: {}
          podSelector: {matchLabels: {run: payments}}
      ports: [{port: 80}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db}
spec:
  podSelector: {matchLabels: {run: db}}
  policyTypes: [Ingress]
  ingress:
    - from: [{namespaceSelector: {}, podSelector: {matchLabels: {run: web}}}]
      ports: [{port: 80}]
EOF
