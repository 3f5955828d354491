kubectl -n billing apply -f - <<EOF
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: pod-reader}
rules:
  - {apiGroups: [""], resources: [pods, pods/log], verbs: [get, list]}
  - {apiGroups: [""], resources: [pods/eviction, pods/exec], verbs: [get, create]}
EOF
kubectl -n billing create rolebinding auditor --role=pod-reader --user=auditor
