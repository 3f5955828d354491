# The class chooses the controller, which opens a port for each listener. Until a route attaches, it answers 404.
kubectl apply -f - <<EOF
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: shop
spec:
  gatewayClassName: orrery
  listeners:
    - { name: http, protocol: HTTP, port: 80 }
EOF
