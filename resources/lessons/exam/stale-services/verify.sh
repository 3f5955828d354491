. /opt/orrery/lesson.sh
ns={{param.ns}}
can() { kubectl auth can-i --request-timeout=3s --as system:serviceaccount:kube-system:kube-proxy -A "$@"; }
has_rights() {
  can watch services && can watch endpointslices.discovery.k8s.io && can watch nodes && can create events &&
    not can list secrets && not can list pods && not can update services
}
has_endpoints() {
  satisfies endpointslices '[.items[]
    | select(.metadata.labels."endpointslice.kubernetes.io/managed-by" == "endpointslice-controller.k8s.io")
    | .endpoints[]? | select(.conditions.ready)] | length == 2' -l kubernetes.io/service-name=timetable -n $ns
}
answers() { for address in 192.168.64.10 192.168.64.11; do prints nginx curl -s -m 1 $address:30620 || return; done; }
untouched() { unchanged service/timetable .spec -n $ns && unchanged deployment/timetable .spec.template.spec -n $ns; }
{{#hard}}
uses_nftables() {
  for node in controlplane node01; do prints 30620 timeout 10 ssh $node nft list table ip kube-proxy || return; done
}
{{/hard}}
check 'kube-proxy runs on both nodes' equals '2 2' daemonset/kube-proxy \
  '.status.numberReady} {.status.updatedNumberScheduled' -n kube-system
check 'It has the rights that it needs, and no broad ones' has_rights
check 'The controller lists both pods of timetable as endpoints' has_endpoints
check 'timetable answers on its node port, at both nodes' answers
{{#hard}}
check 'Both nodes have its rules in nftables' uses_nftables
{{/hard}}
guard 'The Service and its pods are unchanged' untouched
