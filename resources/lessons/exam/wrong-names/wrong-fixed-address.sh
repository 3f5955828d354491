# Updates the hosts entry, which breaks again when the Service is recreated.
k='kubectl -n {{param.ns}}'
pod_spec() { $k patch deployment $1 -p "spec: {template: {spec: {$2}}}"; }
$k set env deployment/quote URL=http://fares.core
pod_spec search 'dnsPolicy: ClusterFirst, dnsConfig: null'
$k patch service tariffs -p 'spec: {externalName: fares.core.svc.cluster.local}'
address=$(kubectl -n core get service fares -o jsonpath='{.spec.clusterIP}')
$k get deployment refund -o yaml | sed "s/10.96.200.14/$address/" | $k replace -f -
pod_spec probe 'dnsPolicy: ClusterFirstWithHostNet'
pod_spec legacy 'dnsConfig: {searches: [core.svc.cluster.local]}'
