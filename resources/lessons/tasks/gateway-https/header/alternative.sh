kubectl patch httproute wiki --type=merge -p '
spec:
  parentRefs: [{name: edge, port: 443}]
  rules:
  - backendRefs: [{name: wiki, port: 80}]
    filters:
    - type: ResponseHeaderModifier
      responseHeaderModifier:
        add: [{name: Strict-Transport-Security, value: max-age=3600}]'
