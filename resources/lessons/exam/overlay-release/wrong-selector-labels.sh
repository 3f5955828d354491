# The label reaches the selectors too.
cd notes/overlays/{{param.ns}}
cat > kustomization.yaml <<'EOF'
namespace: {{param.ns}}
namePrefix: {{param.ns}}-
resources:
- ../../base
replicas:
- {name: notes, count: {{param.replicas}}}
images:
- {name: nginx, newTag: '{{param.tag}}'}
configMapGenerator:
- name: settings
  behavior: merge
  literals: [LOG_LEVEL={{param.level}}]
labels:
- pairs: {stage: {{param.ns}}}
  includeSelectors: true
patches:
- patch: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: notes}
    spec:
      template:
        spec:
          containers:
          - name: web
            {{param.change.yaml}}
- patch: |
    $patch: delete
    apiVersion: v1
    kind: Pod
    metadata: {name: debug}
EOF
kubectl apply -k .
