k='kubectl -n {{param.ns}}'
# api-resources gives the plural, group, version and kind. A definition's name is PLURAL.GROUP.
kubectl api-resources | grep -w rpt
echo {{param.api.plural}}.{{param.api.group}} > answers/crd.txt
# The schema gives the fields.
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
# The owner is a field, not a label. Custom resources take merge patches, and no strategic ones.
kubectl get rpt -A -o custom-columns=NAMESPACE:.metadata.namespace,NAME:.metadata.name,OWNER:.spec.owner
$k patch rpt quarterly --type=merge -p '{"spec": {"suspended": true}}'
kubectl -n sales patch rpt leads --type=merge -p '{"spec": {"suspended": true}}'
{{#hard}}
$k create serviceaccount report-runner
$k create role report-runner --verb=get,list,{{param.verb}} --resource={{param.api.plural}}.{{param.api.group}}
$k create rolebinding report-runner --role=report-runner --serviceaccount={{param.ns}}:report-runner
# A pod's ServiceAccount is fixed, so this replaces the pod.
$k set serviceaccount deployment/runner report-runner
{{/hard}}
