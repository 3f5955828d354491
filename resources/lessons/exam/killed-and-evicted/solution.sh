k='kubectl -n {{param.ns}}'
# Save the evidence first: it disappears with the pods.
$k get pods -l app=thumbs -o json | jq -r '.items[0].status.containerStatuses[]
  | select(.lastState.terminated.reason == "OOMKilled")
  | "\(.name) \(.lastState.terminated.exitCode)"' > /root/findings/killed.txt
$k get pods -l job-name=bundle -o jsonpath='{.items[0].status.message}' > /root/findings/evicted.txt
# The LimitRange allows up to 256Mi.
$k set resources deployment thumbs -c {{param.hungry.name}} --limits=memory=256Mi
# A Job's template cannot be changed. Its copy must lose the generated selector and labels.
$k get job bundle -o yaml | yq 'del(.spec.selector, .spec.template.metadata, .metadata.labels)' |
  sed 's/: 40Mi/: 200Mi/' > /tmp/bundle.yaml
$k replace --force -f /tmp/bundle.yaml
{{#hard}}
# Guaranteed needs equal requests and limits for CPU and memory, in init containers too.
$k set resources deployment index -c index --requests=cpu=100m,memory=96Mi
$k patch deployment index -p 'spec: {template: {spec: {initContainers: [{name: prepare,
  resources: {limits: {cpu: 100m, memory: 96Mi}}}]}}}'
{{/hard}}
$k wait --for=condition=Complete job/bundle --timeout=60s
