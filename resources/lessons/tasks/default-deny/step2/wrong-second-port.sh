# web also gets port 443 of payments.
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
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: partner}}
          podSelector: {matchLabels: {run: payments}}
      ports: [{port: 80}, {port: 443}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db}
spec:
  podSelector: {matchLabels: {run: db}}
  policyTypes: [Ingress]
  ingress:
    - from: [{podSelector: {matchLabels: {run: web}}}]
      ports: [{port: 80}]
EOF
