# Passes the old values as a file, and uses a JSON patch.
helm get values portal -n {{param.ns}} -o yaml > /tmp/old.yaml
echo '{{param.change.yaml}}' > /tmp/new.yaml
helm upgrade portal orrery/nginx -n {{param.ns}} -f /tmp/old.yaml -f /tmp/new.yaml
helm uninstall preview -n trials --keep-history
helm template docs orrery/httpd --no-hooks --set serviceAccount.create=false > docs/base/chart.yaml
mkdir docs/live
cat > docs/live/kustomization.yaml <<'EOF'
resources: [../base]
namespace: {{param.target}}
patches: [{path: changes.yaml, target: {kind: Deployment}}]
EOF
cat > docs/live/changes.yaml <<'EOF'
- {op: replace, path: /spec/replicas, value: 2}
- {op: add, path: /spec/template/spec/containers/0/{{param.patch.path}}, value: {{param.patch.value}}}
EOF
kubectl kustomize docs/live | kubectl create -f -
