# Allows reading pods in one namespace, once a RoleBinding grants it.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: example-role
rules:
- apiGroups: [''] # The core group. Deployments are in apps.
  resources: [pods, pods/log]
  verbs: [get, list, watch]
