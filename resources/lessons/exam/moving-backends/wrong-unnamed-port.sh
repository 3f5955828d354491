# Corrects the slice's port number, but loses its name.
k='kubectl -n {{param.ns}}'
$k delete service billing labels cache
$k expose deployment billing --port=80 --target-port=8080
$k expose deployment cache --cluster-ip=None
$k create service externalname labels --external-name=printer.printing.svc.cluster.local
$k label --overwrite endpointslice rates-1 kubernetes.io/service-name=rates
$k patch endpointslice rates-1 --type=merge -p '{"ports": [{"port": {{param.port}}}]}'
$k expose pod scheduler --name=control --cluster-ip=None --port=8080
