. /opt/orrery/lesson.sh
sender() { timeout 6 kubectl -n {{param.ns}} exec deployment/sender -- "$@"; }
service_has_pods() {
  satisfies endpointslices '[.items[] | select([.ports[]? | select(.port == 53).protocol] | sort == ["TCP", "UDP"])
    | .endpoints[]?] | length >= 2' -l kubernetes.io/service-name=kube-dns -n kube-system
}
kubelet_is_right() {
  kubectl get --raw /api/v1/nodes/node01/proxy/configz --request-timeout=3s |
    jq -e '.kubeletconfig | .clusterDNS == ["10.96.0.10"] and .clusterDomain == "cluster.local"'
}
# Asks a DNS pod directly, so that this point does not depend on the Service.
forwards() {
  local server
  server=$(field pods '.items[0].status.podIP' -l k8s-app=kube-dns -n kube-system) &&
    prints 192.0.2.32 sender nslookup files.{{param.zone.name}}. "$server" &&
    prints 'forward +\. +/etc/resolv\.conf' field configmap/coredns .data.Corefile -n kube-system
}
check 'CoreDNS has 2 ready replicas' rolled_out deployment/coredns 2 -n kube-system
check 'The Service kube-dns leads to them, on UDP and TCP' service_has_pods
check 'The kubelet on node01 gives pods the right DNS settings' kubelet_is_right
check 'sender reaches http://relay' prints nginx sender wget -q -T 2 -O - http://relay
{{#hard}}
check 'Only queries for {{param.zone.name}} go to its own server' forwards
{{/hard}}
guard 'The pod template of sender is unchanged' unchanged deployment/sender .spec.template.spec -n {{param.ns}}
