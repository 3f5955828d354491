# The first policy drops every connection to a pod of the shop. Each of the others lets one workload's callers in.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: default-deny, namespace: shop }
spec:
  podSelector: {}
  policyTypes: [Ingress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: storefront, namespace: shop }
spec:
  podSelector: { matchLabels: { app: storefront } }
  ingress:
    - ports: [{ port: 8080 }]
      from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: gateway-system } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: catalogue, namespace: shop }
spec:
  podSelector: { matchLabels: { app: catalogue } }
  ingress:
    - ports: [{ port: 8080 }]
      from:
        - podSelector: { matchLabels: { app: storefront } }
        - podSelector: { matchLabels: { app: orders } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: orders, namespace: shop }
spec:
  podSelector: { matchLabels: { app: orders } }
  ingress:
    - ports: [{ port: 8080 }]
      from:
        - podSelector: { matchLabels: { app: storefront } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: cache, namespace: shop }
spec:
  podSelector: { matchLabels: { app: cache } }
  ingress:
    - ports: [{ port: 6379 }]
      from:
        - podSelector: { matchLabels: { app: catalogue } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: database, namespace: shop }
spec:
  podSelector: { matchLabels: { app: database } }
  ingress:
    - ports: [{ port: 6379 }]
      from:
        - podSelector: { matchLabels: { app: catalogue } }
        - podSelector: { matchLabels: { app: orders } }
        - podSelector: { matchLabels: { app: backup } }
