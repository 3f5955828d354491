cat > /etc/kubernetes/pki/audit.yaml <<'EOF'
apiVersion: audit.k8s.io/v1
kind: Policy
rules:
  - {level: Request, verbs: [create, update, delete], resources: [{group: rbac.authorization.k8s.io, resources: [rolebindings]}]}
  - {level: Metadata, resources: [{resources: [secrets]}]}
  - {level: None}
EOF
yq -i '.spec.containers[0].command += ["--audit-policy-file=/etc/kubernetes/pki/audit.yaml", "--audit-log-path=/logs/audit.log"]
  | .spec.containers[0].volumeMounts += [{"name": "logs", "mountPath": "/logs"}]
  | .spec.volumes += [{"name": "logs", "hostPath": {"path": "/var/log/kubernetes", "type": "DirectoryOrCreate"}}]' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
