kubectl apply -f - <<EOF
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: shop
spec:
  gatewayClassName: orrery
  listeners:
    - {name: http, protocol: HTTP, port: 8080}
EOF
