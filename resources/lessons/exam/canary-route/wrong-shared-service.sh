# The stable share still reaches the canary pod, because radio selects both versions.
kubectl -n {{param.ns}} expose deployment radio-canary --port=80
kubectl -n {{param.ns}} patch httproute radio --type=merge -p '
spec:
  rules:
  - backendRefs:
    - {name: radio, port: 80, weight: {{param.share.stable}}}
    - {name: radio-canary, port: 80, weight: {{param.share.canary}}}
  - matches: [{path: {value: /billing}}]
    backendRefs: [{name: radio, port: 80}]
  - matches: [{headers: [{name: {{param.header.name}}, value: {{param.header.value}}}]}]
    backendRefs: [{name: radio-canary, port: 80}]'
kubectl -n {{param.ns}} patch httproute podcasts --type=merge -p '
spec: {rules: [{backendRefs: [{name: podcasts, port: 80}]}]}'
