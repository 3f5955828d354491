# Scaling works, and the old rule still lets it write the Deployment's status.
kubectl -n shop patch role scaler --type=json -p '
- {op: add, path: /rules/-, value: {apiGroups: [apps], resources: [deployments], verbs: [get]}}
- {op: add, path: /rules/-, value: {apiGroups: [apps], resources: [deployments/scale], verbs: [patch]}}'
