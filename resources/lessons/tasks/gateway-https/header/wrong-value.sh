kubectl patch httproute wiki --type=merge -p '
spec:
  parentRefs: [{name: edge, sectionName: wiki}]
  rules:
  - backendRefs: [{name: wiki, port: 80}]
    filters:
    - type: ResponseHeaderModifier
      responseHeaderModifier:
        set: [{name: Strict-Transport-Security, value: "3600"}]'
