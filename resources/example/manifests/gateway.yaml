# The way in. The Gateway ends TLS for shop.example, and the route sends every request to the storefront.
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: { name: orrery }
spec: { controllerName: orrery.example/gateway-controller }
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: shop, namespace: shop }
spec:
  gatewayClassName: orrery
  listeners:
    - name: https
      protocol: HTTPS
      port: 443
      hostname: shop.example
      tls: { certificateRefs: [{ name: shop-tls }] }
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: shop, namespace: shop }
spec:
  parentRefs: [{ name: shop }]
  hostnames: [shop.example]
  rules:
    - backendRefs: [{ name: storefront, port: 80 }]
      timeouts: { request: 5s }
