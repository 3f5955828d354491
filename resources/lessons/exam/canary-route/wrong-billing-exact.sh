# Only /billing itself is kept from the canary without the header, and not the paths below it.
kubectl -n {{param.ns}} set selector service radio app=radio,track=stable
kubectl -n {{param.ns}} expose deployment radio-canary --port=80
kubectl -n {{param.ns}} patch httproute radio --type=merge -p '
spec:
  rules:
  - backendRefs:
    - {name: radio, port: 80, weight: {{param.share.stable}}}
    - {name: radio-canary, port: 80, weight: {{param.share.canary}}}
  - matches:
    - path: {type: Exact, value: /billing}
    - {path: {value: /billing}, headers: [{name: {{param.header.name}}, value: {{param.header.value}}}]}
    backendRefs: [{name: radio, port: 80}]
  - matches: [{headers: [{name: {{param.header.name}}, value: {{param.header.value}}}]}]
    backendRefs: [{name: radio-canary, port: 80}]'
kubectl -n {{param.ns}} patch httproute podcasts --type=merge -p '
spec: {rules: [{backendRefs: [{name: podcasts, port: 80}]}]}'
