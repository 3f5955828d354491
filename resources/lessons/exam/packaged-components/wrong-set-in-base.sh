# Renders the replica count into the base.
helm upgrade portal orrery/nginx --version 1.1.0 -n {{param.ns}} --reuse-values --set {{param.change.set}}
helm uninstall preview -n trials
cd /root/docs
helm template docs orrery/httpd --skip-tests --set serviceAccount.create=false,replicaCount=2 > base/chart.yaml
mkdir live
cat > live/kustomization.yaml <<'EOF'
resources: [../base]
namespace: {{param.target}}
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
