# Lets a ServiceAccount read the pods of its namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: example-rolebinding
subjects:
- kind: ServiceAccount
  name: example-rolebinding
roleRef: # This cannot be changed later.
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: example-rolebinding
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: example-rolebinding
rules:
- apiGroups: ['']
  resources: [pods]
  verbs: [get, list, watch]
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: example-rolebinding
