# Without hostnames, the route serves every host.
kubectl apply -f - <<EOF
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: shop
spec:
  parentRefs: [{name: shop}]
  rules:
    - backendRefs: [{name: storefront, port: 80}]
EOF
