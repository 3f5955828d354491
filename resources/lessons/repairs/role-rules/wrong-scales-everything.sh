kubectl -n shop patch role scaler -p '
rules:
- {apiGroups: [apps], resources: [deployments], verbs: [get]}
- {apiGroups: ["*"], resources: ["*/scale"], verbs: [patch]}'
