# The upgrade drops the earlier values.
helm upgrade portal orrery/nginx --version 1.1.0 -n {{param.ns}} --set {{param.change.set}}
helm uninstall preview -n trials
cd /root/docs
helm template docs orrery/httpd --skip-tests --set serviceAccount.create=false > base/chart.yaml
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
