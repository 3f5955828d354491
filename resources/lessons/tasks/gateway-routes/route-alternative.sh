kubectl apply -f - <<EOF
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: everyone}
spec:
  parentRefs: [{name: shop}]
  hostnames: [shop.example.com]
  rules:
    - backendRefs: [{name: canary, port: 80}, {name: stable, port: 80, weight: 4}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: testers}
spec:
  parentRefs: [{name: shop, port: 80}]
  hostnames: [shop.example.com]
  rules:
    - matches: [{headers: [{name: x-canary, value: always}]}]
      backendRefs: [{name: canary, port: 80}]
    - matches: [{path: {value: /beta}}]
      backendRefs: [{name: canary, port: 80}]
EOF
