cat > /etc/kubernetes/pki/audit.yaml <<'EOF'
apiVersion: audit.k8s.io/v1
kind: Policy
rules:
  - {level: Metadata, resources: [{resources: [secrets]}]}
  - {level: Request, resources: [{group: rbac.authorization.k8s.io, resources: [rolebindings]}]}
EOF
yq -i '.spec.containers[0].command += [
    "--audit-policy-file=/etc/kubernetes/pki/audit.yaml", "--audit-log-path=/var/log/kubernetes/audit.log"]' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
