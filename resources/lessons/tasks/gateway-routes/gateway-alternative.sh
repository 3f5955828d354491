kubectl create -f - <<EOF
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: shop}
spec:
  gatewayClassName: $(kubectl get gatewayclasses -o 'jsonpath={.items[0].metadata.name}')
  listeners:
    - name: web
      protocol: HTTP
      port: 80
      hostname: "*.example.com"
      allowedRoutes: {kinds: [{kind: HTTPRoute}], namespaces: {from: Same}}
EOF
