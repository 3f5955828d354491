kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: redirect}
spec:
  parentRefs: [{name: edge, sectionName: http}]
  hostnames: [wiki.example]
  rules:
  - filters:
    - type: RequestRedirect
      requestRedirect: {scheme: https, statusCode: 301}
EOF
kubectl patch httproute wiki --type=merge -p '
spec:
  parentRefs: [{name: edge, port: 443}]
  rules:
  - backendRefs: [{name: wiki, port: 80}]
    filters:
    - type: ResponseHeaderModifier
      responseHeaderModifier:
        add: [{name: Strict-Transport-Security, value: max-age=3600}]'
