# Edits the manifests, uses the alias for quote, and recreates it.
k='kubectl -n {{param.ns}}'
edit() { $k get deployment $1 -o json | jq ".spec.template.spec |= ($2)" | $k replace -f -; }
$k delete service tariffs
$k create service externalname tariffs --external-name=fares.core.svc.cluster.local
edit quote '.containers[0].env[0].value = "http://tariffs:80/"'
edit search 'del(.dnsPolicy, .dnsConfig)'
edit refund 'del(.hostAliases)'
edit probe '.dnsPolicy = "ClusterFirstWithHostNet"'
edit legacy '.dnsConfig = {searches: ["core.svc.cluster.local"], options: [{name: "ndots", value: "2"}]}'
