cat >> /etc/kubernetes/pki/audit.yaml <<'EOF'
- level: Request
  verbs: [create, update, patch, delete, deletecollection]
  resources:
  - group: rbac.authorization.k8s.io
  resources: [rolebindings]
EOF
crictl stop $(crictl ps -q --name kube-apiserver)
