kubectl apply -f - <<EOF
apiVersion: v1
kind: ServiceAccount
metadata: {name: inventory}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: service-reader}
rules: [{apiGroups: [""], resources: [services], verbs: [get, list, watch]}]
EOF
kubectl create rolebinding reads-services --clusterrole=service-reader --user=system:serviceaccount:default:inventory
kubectl patch deployment inventory \
  -p 'spec: {template: {spec: {serviceAccountName: inventory, automountServiceAccountToken: true}}}'
