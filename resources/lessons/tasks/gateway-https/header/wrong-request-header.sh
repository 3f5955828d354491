kubectl patch httproute wiki --type=merge -p '
spec:
  parentRefs: [{name: edge, sectionName: wiki}]
  rules:
  - backendRefs: [{name: wiki, port: 80}]
    filters:
    - type: RequestHeaderModifier
      requestHeaderModifier:
        set: [{name: Strict-Transport-Security, value: max-age=3600}]'
