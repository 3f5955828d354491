patch() { kubectl -n {{param.ns}} patch deployment $1 -p "spec: {template: {spec: {$2}}}"; }
# rewrite changes the question, so the answer is always the Service's present address.
kubectl -n kube-system get configmap coredns -o json | jq '.data.Corefile |= sub("errors\n";
  "errors\n    log\n    rewrite name {{param.alias}} inventory.depot.svc.cluster.local\n")' | kubectl replace -f -
kubectl -n kube-system rollout restart deployment/coredns

# dnsConfig adds to what the policy gives.
patch crawler 'dnsConfig: {searches: [depot.svc.cluster.local], options: [{name: ndots, value: "{{param.ndots}}"}]}'
# On the host's network, ClusterFirst falls back to the node's resolver.
patch monitor 'dnsPolicy: ClusterFirstWithHostNet'
{{#hard}}
patch crawler 'hostAliases: [{ip: {{param.address}}, hostnames: [license.vendor.example]}]'
# With None, dnsConfig is all that the pod gets.
patch outpost 'dnsPolicy: None, dnsConfig: {nameservers: [192.0.2.53]}'
{{/hard}}
kubectl -n kube-system rollout status deployment/coredns
