# The wildcard takes the hosts below shop.example.com too.
kubectl apply -f - <<EOF
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: shop
spec:
  parentRefs: [{ name: shop }]
  hostnames: [shop.example.com, "*.shop.example.com"]
  rules:
    - matches:
        - path: { type: PathPrefix, value: /beta }
        - headers: [{ name: X-Canary, value: always }]
      backendRefs: [{ name: canary, port: 80 }]
    - backendRefs:
        - { name: stable, port: 80, weight: 80 }
        - { name: canary, port: 80, weight: 20 }
EOF
