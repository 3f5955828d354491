# cache also publishes pods that are not ready.
set -e
k='kubectl -n {{param.ns}}'
$k delete service billing labels cache
$k expose deployment billing --port=80 --target-port=8080
$k create service externalname labels --external-name=printer.printing.svc.cluster.local
$k label endpointslice rates-1 kubernetes.io/service-name=rates --overwrite
$k patch endpointslice rates-1 --type=merge -p '{"ports":[{"name":"http","port":{{param.port}}}]}'
$k expose deployment cache --cluster-ip=None
$k create service clusterip control --clusterip=None
$k set selector service control run=scheduler
$k patch service cache -p '{"spec":{"publishNotReadyAddresses":true}}' 
