# Without --reuse-values, --set would replace all custom values.
helm upgrade portal orrery/nginx --version 1.1.0 -n {{param.ns}} --reuse-values --set {{param.change.set}}
# "helm list -A" shows two releases of this name.
helm uninstall preview -n trials

cd /root/docs
helm template docs orrery/httpd --skip-tests --set serviceAccount.create=false > base/chart.yaml
{{#hard}}
mkdir live
cat > live/kustomization.yaml <<'EOF'
resources: [../base]
namespace: {{param.target}}
replicas: [{name: docs-httpd, count: 2}]
patches:
- patch: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: docs-httpd}
    spec:
      template:
        spec:
          containers:
          - name: httpd
            {{param.patch.yaml}}
EOF
kubectl apply -k live
{{/hard}}
