# Replaces all requests, so the one for memory is lost.
k='kubectl -n {{param.ns}}'
$k top pods
$k get pods -o 'custom-columns=NAME:.metadata.name,QOS:.status.qosClass,REQUESTS:.spec.containers[0].resources.requests'
echo tiles > /root/review/largest.txt
$k get pods -o jsonpath='{range .items[?(@.status.qosClass=="BestEffort")]}{.metadata.name}{"\n"}{end}' \
  > /root/review/besteffort.txt
$k set resources deployment {{param.short.name}} --requests=memory=128Mi
$k patch deployment {{param.idle.name}} --type=json \
  -p '[{op: replace, path: /spec/template/spec/containers/0/resources/requests, value: {cpu: 20m}}]'
{{#hard}}
$k patch pod solver --subresource=resize -p 'spec: {containers: [{name: solver, resources: {limits: {cpu: 160m}}}]}'
{{/hard}}
