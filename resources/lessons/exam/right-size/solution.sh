k='kubectl -n {{param.ns}}'
$k top pods
$k get pods -o 'custom-columns=NAME:.metadata.name,QOS:.status.qosClass,REQUESTS:.spec.containers[0].resources.requests'
# No single pod of tiles is the largest, but there are three.
echo tiles > /root/review/largest.txt
# A limit without a request also sets the request, so timer is Burstable.
$k get pods -o jsonpath='{range .items[?(@.status.qosClass=="BestEffort")]}{.metadata.name}{"\n"}{end}' \
  > /root/review/besteffort.txt
$k set resources deployment {{param.short.name}} --requests=memory=128Mi
$k set resources deployment {{param.idle.name}} --requests=cpu=20m
{{#hard}}
# A running pod's resources change only through its resize subresource.
$k patch pod solver --subresource=resize -p 'spec: {containers: [{name: solver, resources: {limits: {cpu: 160m}}}]}'
{{/hard}}
