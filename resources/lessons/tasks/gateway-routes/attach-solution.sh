kubectl apply -f - <<EOF
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: shop
spec:
  parentRefs: [{ name: shop }]
  hostnames: [shop.example.com]
  rules:
    - backendRefs: [{ name: stable, port: 80 }]
EOF
