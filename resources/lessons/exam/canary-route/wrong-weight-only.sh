# The rule for /search still leads to the faulty canary.
kubectl -n {{param.ns}} set selector service radio app=radio,track=stable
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
kubectl -n {{param.ns}} patch httproute podcasts --type=json -p '
- {op: replace, path: /spec/rules/0/backendRefs/1/weight, value: 0}'
