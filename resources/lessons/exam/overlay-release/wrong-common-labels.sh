# Changes the selectors, and makes the other changes with kubectl.
cd notes/overlays/{{param.ns}}
cat > kustomization.yaml <<'EOF'
namespace: {{param.ns}}
namePrefix: {{param.ns}}-
resources: [../../base]
commonLabels: {stage: {{param.ns}}}
configMapGenerator: [{name: settings, behavior: merge, literals: [LOG_LEVEL={{param.level}}]}]
EOF
kubectl apply -k .
kubectl -n {{param.ns}} set image deployment/{{param.ns}}-notes web=nginx:{{param.tag}}
kubectl -n {{param.ns}} scale deployment/{{param.ns}}-notes --replicas={{param.replicas}}
kubectl -n {{param.ns}} delete pod {{param.ns}}-debug --now
