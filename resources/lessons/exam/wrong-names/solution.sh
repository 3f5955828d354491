k='kubectl -n {{param.ns}}'
pod_spec() { $k patch deployment $1 -p "spec: {template: {spec: {$2}}}"; }
# A Service in another namespace is NAME.NAMESPACE.
$k set env deployment/quote URL=http://fares.core
# Only ClusterFirst gives a pod the cluster's DNS server.
pod_spec search 'dnsPolicy: ClusterFirst, dnsConfig: null'
# The alias points to the wrong namespace.
$k patch service tariffs -p 'spec: {externalName: fares.core.svc.cluster.local}'
# An entry in /etc/hosts wins over DNS.
pod_spec refund 'hostAliases: null'
{{#hard}}
# On the node's network, ClusterFirst falls back to the node's resolver.
pod_spec probe 'dnsPolicy: ClusterFirstWithHostNet'
# A further search domain completes the short name.
pod_spec legacy 'dnsConfig: {searches: [core.svc.cluster.local]}'
{{/hard}}
