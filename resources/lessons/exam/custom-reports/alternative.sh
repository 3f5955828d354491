k='kubectl -n {{param.ns}}'
kubectl get crds -o name | grep {{param.api.group}} > answers/crd.txt
$k get rpt daily -o json | jq '.metadata = {name: "weekly"} | .spec.output = {format: "{{param.format}}",
  {{param.api.field}}: {{param.days}}} | .spec.recipients = [{email: ("cfo", "ops") | "\(.)@example.com"}]' |
    $k create -f -
kubectl get rpt -A -o json | jq '.items[] | select(.spec.owner == "legacy") | .spec.suspended = true' |
  kubectl replace -f -
$k apply -f - <<'EOF'
apiVersion: v1
kind: ServiceAccount
metadata: {name: report-runner}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: reports}
rules:
- {apiGroups: [{{param.api.group}}], resources: [{{param.api.plural}}], verbs: [get, list, {{param.verb}}]}
EOF
$k create rolebinding reports --clusterrole=reports --serviceaccount={{param.ns}}:report-runner
$k patch deployment runner -p '{"spec": {"template": {"spec": {"serviceAccountName": "report-runner"}}}}'
