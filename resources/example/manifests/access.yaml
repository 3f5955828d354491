# The shop's pods never call the Kubernetes API, so they get no token.
apiVersion: v1
kind: ServiceAccount
metadata: { name: shop, namespace: shop }
automountServiceAccountToken: false
---
# The support team may read pods and their logs, but no Secret. Try it:
#   kubectl -n shop get secrets --as=someone --as-group=support
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: support, namespace: shop }
rules:
  - { apiGroups: [''], resources: [pods, pods/log, services, events], verbs: [get, list, watch] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: support, namespace: shop }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: support }
subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: Group, name: support }]
