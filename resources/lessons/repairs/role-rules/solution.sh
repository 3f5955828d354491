# Deployments are in the API group apps. kubectl scale gets the object, and then patches its scale subresource.
kubectl -n shop patch role scaler -p '
rules:
- {apiGroups: [apps], resources: [deployments], verbs: [get]}
- {apiGroups: [apps], resources: [deployments/scale], verbs: [patch]}'
