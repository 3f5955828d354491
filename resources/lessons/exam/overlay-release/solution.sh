cd notes/overlays/{{param.ns}}
cat > kustomization.yaml <<'EOF'
namespace: {{param.ns}}
namePrefix: {{param.ns}}-
# Paths are relative to this file.
resources:
- ../../base
replicas:
- {name: notes, count: {{param.replicas}}}
images:
- {name: nginx, newTag: '{{param.tag}}'}
# merge keeps the base's other keys. The hash in the name is what replaces the pods after a change.
configMapGenerator:
- name: settings
  behavior: merge
  literals: [LOG_LEVEL={{param.level}}]
{{#hard}}
# commonLabels would change the selectors too.
labels:
- pairs: {stage: {{param.ns}}}
  includeTemplates: true
# A patch names an object as the base does, without the prefix.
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
{{/hard}}
EOF
kubectl apply -k .
