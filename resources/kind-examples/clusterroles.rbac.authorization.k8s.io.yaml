# Allows reading nodes, once a ClusterRoleBinding grants it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: example-clusterrole
rules:
- apiGroups: [''] # The core group. Deployments are in apps.
  resources: [nodes]
  verbs: [get, list, watch]
