kubectl -n shop apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web}
spec:
  podSelector: {matchLabels: {run: web}}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector: {matchLabels: {run: payments}}
      ports: [{port: 80}]
EOF
