# Gives legacy the address of the DNS server.
k='kubectl -n {{param.ns}}'
pod_spec() { $k patch deployment $1 -p "spec: {template: {spec: {$2}}}"; }
$k set env deployment/quote URL=http://fares.core
pod_spec search 'dnsPolicy: ClusterFirst, dnsConfig: null'
$k patch service tariffs -p 'spec: {externalName: fares.core.svc.cluster.local}'
pod_spec refund 'hostAliases: null'
{{#hard}}
pod_spec probe 'dnsPolicy: ClusterFirstWithHostNet'
server=$(kubectl -n kube-system get service kube-dns -o jsonpath='{.spec.clusterIP}')
pod_spec legacy "dnsPolicy: None, dnsConfig: {nameservers: [$server], searches: [core.svc.cluster.local]}"
{{/hard}}
