# A route divides requests between Services, so each Service must select one version.
kubectl -n {{param.ns}} set selector service radio app=radio,track=stable
kubectl -n {{param.ns}} expose deployment radio-canary --port=80
# The most specific match wins: first the longest path, then the most headers.
kubectl -n {{param.ns}} patch httproute radio --type=merge -p '
spec:
  rules:
  - backendRefs:
    - {name: radio, port: 80, weight: {{param.share.stable}}}
    - {name: radio-canary, port: 80, weight: {{param.share.canary}}}
{{#hard}}
  - matches: [{path: {value: /billing}}]
    backendRefs: [{name: radio, port: 80}]
{{/hard}}
  - matches: [{headers: [{name: {{param.header.name}}, value: {{param.header.value}}}]}]
    backendRefs: [{name: radio-canary, port: 80}]'
# Two rules of podcasts lead to its canary.
kubectl -n {{param.ns}} patch httproute podcasts --type=merge -p '
spec: {rules: [{backendRefs: [{name: podcasts, port: 80}]}]}'
