cat > /etc/kubernetes/pki/audit.yaml <<'EOF'
apiVersion: audit.k8s.io/v1
kind: Policy
rules:
  - {level: Request, verbs: [create, update, delete], resources: [{group: rbac.authorization.k8s.io, resources: [rolebindings]}]}
  - {level: Metadata, resources: [{resources: [secrets]}]}
  - {level: None}
EOF
crictl stop $(crictl ps -q --name kube-apiserver)
