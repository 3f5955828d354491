# Grants the rights in every namespace.
k='kubectl -n {{param.ns}}'
kubectl api-resources | grep -w rpt
echo {{param.api.plural}}.{{param.api.group}} > answers/crd.txt
kubectl explain rpt.spec --recursive
$k apply -f - <<'EOF'
apiVersion: {{param.api.group}}/v1beta2
kind: {{param.api.kind}}
metadata: {name: weekly}
spec:
  output: {format: {{param.format}}, {{param.api.field}}: {{param.days}}}
  recipients:
  - email: ops@example.com
  - email: cfo@example.com
EOF
kubectl get rpt -A -o custom-columns=NAMESPACE:.metadata.namespace,NAME:.metadata.name,OWNER:.spec.owner
$k patch rpt quarterly --type=merge -p '{"spec": {"suspended": true}}'
kubectl -n sales patch rpt leads --type=merge -p '{"spec": {"suspended": true}}'
$k create serviceaccount report-runner
$k create clusterrole report-runner --verb=get,list,{{param.verb}} --resource={{param.api.plural}}.{{param.api.group}}
$k create clusterrolebinding report-runner --clusterrole=report-runner --serviceaccount={{param.ns}}:report-runner
$k set serviceaccount deployment/runner report-runner
