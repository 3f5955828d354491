# Sends a Gateway's requests to a Service.
# It needs the Gateway API add-on.
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: example-route
spec:
  parentRefs:
  - name: example-route # The Gateway.
  hostnames: [example-route.test]
  rules:
  - matches:
    - path:
        type: PathPrefix
        value: /
    backendRefs:
    - name: example-route # The Service.
      port: 80
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: example-route
spec:
  gatewayClassName: orrery # kubectl get gatewayclasses lists the choices.
  listeners:
  - name: http
    protocol: HTTP
    port: 80
    hostname: example-route.test
---
apiVersion: v1
kind: Service
metadata:
  name: example-route
spec:
  selector:
    app: example-route
  ports:
  - port: 80
---
apiVersion: v1
kind: Pod
metadata:
  name: example-route
  labels:
    app: example-route
spec:
  containers:
  - name: web
    image: nginx:1.27
