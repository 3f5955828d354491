kubectl apply -f - <<'EOF'
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: helpdesk}
rules:
  - {apiGroups: [""], resources: [users], resourceNames: [trainee], verbs: [impersonate]}
  - {apiGroups: [""], resources: [groups], resourceNames: [customers], verbs: [impersonate]}
EOF
