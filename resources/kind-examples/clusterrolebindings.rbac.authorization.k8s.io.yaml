# Lets a group of users read the nodes.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: example-clusterrolebinding
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: Group # Or User. A ServiceAccount has a namespace in place of apiGroup.
  name: example-clusterrolebinding
roleRef: # This cannot be changed later.
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: example-clusterrolebinding
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: example-clusterrolebinding
rules:
- apiGroups: ['']
  resources: [nodes]
  verbs: [get, list, watch]
