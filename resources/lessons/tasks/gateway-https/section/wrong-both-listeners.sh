kubectl patch httproute wiki --type=merge -p '
spec:
  parentRefs: [{name: edge}]
  rules:
  - backendRefs: [{name: wiki, port: 80}]
    filters:
    - type: ResponseHeaderModifier
      responseHeaderModifier:
        set: [{name: Strict-Transport-Security, value: max-age=3600}]'
