# The output is right, and no longer follows the base.
cd notes/overlays/{{param.ns}}
cp ../../base/{deployment,service}.yaml .
yq -i '.spec.template.spec.containers[0] += ("{{param.change.yaml}}" | from_yaml)' deployment.yaml
cat > kustomization.yaml <<'EOF'
namespace: {{param.ns}}
namePrefix: {{param.ns}}-
resources: [deployment.yaml, service.yaml]
replicas: [{name: notes, count: {{param.replicas}}}]
images: [{name: nginx, newTag: '{{param.tag}}'}]
configMapGenerator: [{name: settings, literals: [LOG_LEVEL={{param.level}}, PAGE_SIZE=20]}]
labels: [{pairs: {stage: {{param.ns}}}, includeTemplates: true}]
EOF
kubectl apply -k .
