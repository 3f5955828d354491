apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: web-to-db
  namespace: shop
spec:
  podSelector:
    matchLabels: {run: web}
  policyTypes: [Egress]
  egress:
  - to:
    - podSelector:
        matchLabels: {run: db}
    ports: [{port: 80}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: db
  namespace: shop
spec:
  policyTypes: [Ingress]
