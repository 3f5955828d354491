kubectl apply -f - <<EOF
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: shop
spec:
  parentRefs: [{name: shop}]
  hostnames: [shop.example]
  rules:
    - backendRefs: [{name: storefront, port: 8080}]
EOF
