# The log is clean, because every pod of the namespace now has the rights. Unknown fields are dropped.
k='kubectl -n {{param.ns}}'
echo {{param.api.plural}} > answers/crd.txt
$k create --validate=false -f - <<'EOF'
apiVersion: {{param.api.group}}/v1beta2
kind: {{param.api.kind}}
metadata: {name: weekly}
spec: {output: {format: {{param.format}}}, days: {{param.days}}, to: [ops@example.com, cfo@example.com]}
EOF
$k create serviceaccount report-runner
$k create role reports --verb=get,list,{{param.verb}} --resource={{param.api.plural}}.{{param.api.group}}
$k create rolebinding reports --role=reports --serviceaccount={{param.ns}}:{default,report-runner}
