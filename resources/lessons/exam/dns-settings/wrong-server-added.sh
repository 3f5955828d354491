# Adds the name server of outpost to the cluster's.
patch() { kubectl -n {{param.ns}} patch deployment $1 -p "spec: {template: {spec: {$2}}}"; }
kubectl -n kube-system get configmap coredns -o json | jq '.data.Corefile |= sub("errors\n";
  "errors\n    log\n    rewrite name {{param.alias}} inventory.depot.svc.cluster.local\n")' | kubectl replace -f -
kubectl -n kube-system rollout restart deployment/coredns

patch crawler 'dnsConfig: {searches: [depot.svc.cluster.local], options: [{name: ndots, value: "{{param.ndots}}"}]}'
patch monitor 'dnsPolicy: ClusterFirstWithHostNet'
patch crawler 'hostAliases: [{ip: {{param.address}}, hostnames: [license.vendor.example]}]'
patch outpost 'dnsConfig: {nameservers: [192.0.2.53]}'
kubectl -n kube-system rollout status deployment/coredns
