# Policies add up, so a second one can allow what the first does not.
kubectl -n shop apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: allow-client}
spec:
  podSelector:
    matchLabels: {app: storefront}
  ingress:
  - from:
    - namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: shop}
      podSelector:
        matchExpressions:
        - {key: app, operator: In, values: [client]}
    ports:
    - {port: 80, protocol: TCP}
EOF
