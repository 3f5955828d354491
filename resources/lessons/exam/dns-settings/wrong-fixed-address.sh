# Copies the Service's present address into the Corefile.
patch() { kubectl -n {{param.ns}} patch deployment $1 -p "spec: {template: {spec: {$2}}}"; }
address=$(kubectl -n depot get service inventory -o 'jsonpath={.spec.clusterIP}')
kubectl -n kube-system get configmap coredns -o json | jq --arg address $address '.data.Corefile |= sub("errors\n";
  "errors\n    log\n    hosts {\n      \($address) {{param.alias}}\n      fallthrough\n    }\n")' | kubectl replace -f -
kubectl -n kube-system rollout restart deployment/coredns

patch crawler 'dnsConfig: {searches: [depot.svc.cluster.local], options: [{name: ndots, value: "{{param.ndots}}"}]}'
patch monitor 'dnsPolicy: ClusterFirstWithHostNet'
patch crawler 'hostAliases: [{ip: {{param.address}}, hostnames: [license.vendor.example]}]'
patch outpost 'dnsPolicy: None, dnsConfig: {nameservers: [192.0.2.53]}'
kubectl -n kube-system rollout status deployment/coredns
