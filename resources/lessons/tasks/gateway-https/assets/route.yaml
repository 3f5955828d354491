apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: wiki
spec:
  hostnames: [wiki.example]
  parentRefs:
  - name: edge
  rules:
  - backendRefs:
    - name: wiki
      port: 80
