kubectl apply -f - <<EOF
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: shop}
spec:
  gatewayClassName: orrery
  listeners: [{name: web, protocol: HTTP, port: 80, hostname: shop.example}]
EOF
