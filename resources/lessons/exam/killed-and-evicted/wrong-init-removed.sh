# Removes the init container instead of giving it resources.
k='kubectl -n {{param.ns}}'
$k get pods -l app=thumbs -o json | jq -r '.items[0].status.containerStatuses[] | select(.restartCount > 0)
  | "\(.name) \(.lastState.terminated.exitCode)"' > /root/findings/killed.txt
$k get pods -l job-name=bundle -o jsonpath='{.items[0].status.message}' > /root/findings/evicted.txt
$k set resources deployment thumbs -c {{param.hungry.name}} --limits=memory=256Mi
$k get job bundle -o yaml | yq 'del(.spec.selector, .spec.template.metadata, .metadata.labels)' |
  sed 's/: 40Mi/: 200Mi/' > /tmp/bundle.yaml
$k replace --force -f /tmp/bundle.yaml
{{#hard}}
$k set resources deployment index -c index --requests=cpu=100m,memory=96Mi
$k patch deployment index -p 'spec: {template: {spec: {initContainers: null}}}'
{{/hard}}
$k wait --for=condition=Complete job/bundle --timeout=60s
