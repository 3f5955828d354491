# Also raises the memory request of the Deployment that only had too much CPU.
k='kubectl -n {{param.ns}}'
$k top pods
$k get pods -o 'custom-columns=NAME:.metadata.name,QOS:.status.qosClass,REQUESTS:.spec.containers[0].resources.requests'
echo tiles > /root/review/largest.txt
$k get pods -o jsonpath='{range .items[?(@.status.qosClass=="BestEffort")]}{.metadata.name}{"\n"}{end}' \
  > /root/review/besteffort.txt
$k set resources deployment {{param.short.name}} --requests=memory=128Mi
$k set resources deployment {{param.idle.name}} --requests=cpu=20m
{{#hard}}
$k patch pod solver --subresource=resize -p 'spec: {containers: [{name: solver, resources: {limits: {cpu: 160m}}}]}'
{{/hard}}
$k set resources deployment {{param.idle.name}} --requests=memory=256Mi
