# Leaves the policies as they are and adds to them, since policies are additive.
kubectl -n shop apply -f - <<EOF
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: storefront-more }
spec:
  podSelector: { matchLabels: { app: storefront } }
  policyTypes: [Egress]
  egress:
    - to: [{ podSelector: { matchLabels: { version: v4 } } }]
      ports: [{ port: 9090 }]
    - to: [{ namespaceSelector: {} }]
      ports: [{ protocol: UDP, port: 53 }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: catalog-v4 }
spec:
  podSelector: { matchLabels: { version: v4 } }
  ingress:
    - from: [{ podSelector: { matchLabels: { app: storefront } } }]
      ports: [{ port: 9090 }]
EOF
