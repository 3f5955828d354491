apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: team-lead
  namespace: shop
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list]
- apiGroups: [rbac.authorization.k8s.io]
  resources: [roles]
  verbs: [get, list, create, update, escalate]
- apiGroups: [rbac.authorization.k8s.io]
  resources: [rolebindings]
  verbs: [get, list, create, update]
- apiGroups: [rbac.authorization.k8s.io]
  resources: [clusterroles]
  verbs: [bind]
