# Accepts a host's HTTP requests, for routes to send on.
# It needs the Gateway API add-on.
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: example-gateway
spec:
  gatewayClassName: orrery # kubectl get gatewayclasses lists the choices.
  listeners:
  - name: http
    protocol: HTTP
    port: 80
    hostname: example-gateway.test
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: example-gateway
spec:
  parentRefs:
  - name: example-gateway
  rules:
  - backendRefs:
    - name: example-gateway
      port: 80
---
apiVersion: v1
kind: Service
metadata:
  name: example-gateway
spec:
  selector:
    app: example-gateway
  ports:
  - port: 80
---
apiVersion: v1
kind: Pod
metadata:
  name: example-gateway
  labels:
    app: example-gateway
spec:
  containers:
  - name: web
    image: nginx:1.27
