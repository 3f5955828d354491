# Takes probe off the node's network.
k='kubectl -n {{param.ns}}'
pod_spec() { $k patch deployment $1 -p "spec: {template: {spec: {$2}}}"; }
$k set env deployment/quote URL=http://fares.core
pod_spec search 'dnsPolicy: ClusterFirst, dnsConfig: null'
$k patch service tariffs -p 'spec: {externalName: fares.core.svc.cluster.local}'
pod_spec refund 'hostAliases: null'
pod_spec probe 'hostNetwork: false'
pod_spec legacy 'dnsConfig: {searches: [core.svc.cluster.local]}'
