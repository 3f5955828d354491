cd notes/overlays/{{param.ns}}
cat > deployment.yaml <<'EOF'
- {op: add, path: /spec/replicas, value: {{param.replicas}}}
- {op: add, path: /spec/template/metadata/labels/stage, value: {{param.ns}}}
- op: replace
  path: /spec/template/spec/containers/0
  value:
    name: web
    image: nginx:{{param.tag}}
    envFrom: [{configMapRef: {name: settings}}]
    {{param.change.yaml}}
EOF
printf '%s\n' '$patch: delete' 'apiVersion: v1' 'kind: Pod' 'metadata: {name: debug}' > no-debug.yaml
echo LOG_LEVEL={{param.level}} > settings.env
cat > kustomization.yaml <<'EOF'
namespace: {{param.ns}}
namePrefix: {{param.ns}}-
resources: [../../base]
labels: [{pairs: {stage: {{param.ns}}}}]
configMapGenerator: [{name: settings, behavior: merge, envs: [settings.env]}]
patches:
- {path: deployment.yaml, target: {kind: Deployment}}
- path: no-debug.yaml
EOF
kubectl kustomize | kubectl apply -f -
