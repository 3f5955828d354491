set -e
kubectl create namespace shop
kubectl -n shop create secret generic payment-key --from-literal=key=practice-4471
kubectl -n shop create -f - <<'EOF'
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: team-lead}
rules:
  - {apiGroups: [""], resources: [pods], verbs: [get, list]}
  - {apiGroups: [rbac.authorization.k8s.io], resources: [roles], verbs: [get, list, create, update, escalate]}
  - {apiGroups: [rbac.authorization.k8s.io], resources: [rolebindings], verbs: [get, list, create, update]}
  - {apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], verbs: [bind]}
EOF
kubectl -n shop create rolebinding team-lead --role=team-lead --user=sam
kubectl -n shop create role debugging --verb=get --resource=secrets
kubectl -n shop create rolebinding debugging --role=debugging --user=sam
