cat > /etc/kubernetes/pki/audit.yaml <<'EOF'
apiVersion: audit.k8s.io/v1
kind: Policy
rules:
  - {level: Request, resources: [{resources: [secrets]}, {group: rbac.authorization.k8s.io, resources: [rolebindings]}]}
EOF
crictl stop $(crictl ps -q --name kube-apiserver)
