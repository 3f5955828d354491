# Points the alias at a name that only a search path could complete.
k='kubectl -n {{param.ns}}'
$k delete service billing labels cache
$k expose deployment billing --port=80 --target-port=8080
$k expose deployment cache --cluster-ip=None
$k create service externalname labels --external-name=printer.printing
$k label --overwrite endpointslice rates-1 kubernetes.io/service-name=rates
$k patch endpointslice rates-1 --type=merge -p '{"ports": [{"name": "http", "port": {{param.port}}}]}'
$k expose pod scheduler --name=control --cluster-ip=None --port=8080
