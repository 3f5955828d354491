kubectl -n {{param.ns}} create -f - <<'EOF'
{apiVersion: v1, kind: ServiceAccount, metadata: {name: courier}, automountServiceAccountToken: false}
EOF
kubectl -n {{param.ns}} set serviceaccount deployment courier courier
# project DEPLOYMENT DIRECTORY SOURCE
project() {
  kubectl -n {{param.ns}} patch deployment $1 --type=json -p "
  - {op: add, path: /spec/template/spec/volumes, value: [{name: token, projected: {sources: [serviceAccountToken: $3]}}]}
  - {op: add, path: /spec/template/spec/containers/0/volumeMounts, value: [{name: token, mountPath: $2}]}"
}
project courier /var/run/partner '{path: token, audience: {{param.audience}}, expirationSeconds: {{param.life.seconds}}}'
project watcher /var/run/secrets/kubernetes.io/serviceaccount '{path: token}'
printf %s "$(kubectl -n {{param.ns}} create token deployer --duration=$(({{param.hours}} * 60))m)" > answers/deployer.token
kubectl -n {{param.ns}} delete secrets/pipeline-b
