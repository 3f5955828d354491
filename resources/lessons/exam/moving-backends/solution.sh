k='kubectl -n {{param.ns}}'
# A cluster IP cannot be changed to None, so replace the Services.
$k delete service billing labels cache
$k expose deployment billing --port=80 --target-port=8080
$k expose deployment cache --cluster-ip=None
# An alias is not completed by the search path, so it needs the full name.
$k create service externalname labels --external-name=printer.printing.svc.cluster.local
# A slice joins its Service by a label, and their ports match by name.
$k label --overwrite endpointslice rates-1 kubernetes.io/service-name=rates
$k patch endpointslice rates-1 --type=merge -p '{"ports": [{"name": "http", "port": {{param.port}}}]}'
{{#hard}}
# The pod has a hostname and a subdomain. It needs a headless Service with the subdomain's name.
$k expose pod scheduler --name=control --cluster-ip=None --port=8080
{{/hard}}
