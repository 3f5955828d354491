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
      requestRedirect: {scheme: https}
EOF
