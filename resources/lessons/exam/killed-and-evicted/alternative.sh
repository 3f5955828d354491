# Copies from kubectl describe and from JSON, and chooses tighter limits.
k='kubectl -n {{param.ns}}'
echo "{{param.hungry.name}} $($k describe pods -l app=thumbs | awk '/Exit Code/ { print $3; exit }')" > findings/killed.txt
$k get pods -l job-name=bundle -o json | jq '.items[0].status.message' > findings/evicted.txt
$k patch deployment thumbs -p 'spec: {template: {spec: {containers: [{name: {{param.hungry.name}},
  resources: {requests: {memory: 180Mi}, limits: {memory: 180Mi}}}]}}}'
$k get job bundle -o json | jq '{apiVersion, kind, metadata: {name: "bundle"}, spec: {template: {spec: (.spec.template.spec
  | .volumes[0].emptyDir.sizeLimit = "128Mi" | .containers[0].resources.limits."ephemeral-storage" = "150Mi")}}}' > /tmp/job.json
$k delete job bundle
$k create -f /tmp/job.json
$k get deployment index -o json | jq '(.spec.template.spec | .containers[0], .initContainers[0]).resources
  = {limits: {cpu: "100m", memory: "96Mi"}}' | $k replace -f -
