# Spells out each resolver, and lets CoreDNS reload its file.
patch() { kubectl -n {{param.ns}} patch deployment $1 -p "spec: {template: {spec: {$2}}}"; }
kubectl -n kube-system get configmap coredns -o 'jsonpath={.data.Corefile}' |
  sed 's/^ *ready$/&\n    rewrite stop name exact {{param.alias}}. inventory.depot.svc.cluster.local.\n    log ./' > Corefile
kubectl -n kube-system create configmap coredns --from-file=Corefile --dry-run=client -o yaml | kubectl replace -f -
patch crawler 'dnsPolicy: None, hostAliases: [{ip: {{param.address}}, hostnames: [license.vendor.example]}], dnsConfig: {
  nameservers: [10.96.0.10], options: [{name: ndots, value: "{{param.ndots}}"}],
  searches: [{{param.ns}}.svc.cluster.local, svc.cluster.local, cluster.local, depot.svc.cluster.local]}'
patch monitor 'dnsPolicy: None, dnsConfig: {nameservers: [10.96.0.10], searches: [svc.cluster.local]}'
patch outpost 'dnsPolicy: None, dnsConfig: {nameservers: [192.0.2.53], options: [{name: timeout, value: "1"}]}'
sleep 120
