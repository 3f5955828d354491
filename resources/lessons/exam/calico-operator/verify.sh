. /opt/orrery/lesson.sh
. /opt/orrery/exam.sh
show_expected
ns={{param.ns}}
request() { timeout 4 kubectl -n $ns exec $1 -- wget -q -T 2 -O - "http://$(field pod/$2 .status.podIP -n $ns)" 2>&1; }
# admits SERVER CLIENT OTHER
admits() {
  ready pod/$1 -n $ns && ready pod/$2 -n $ns && ready pod/$3 -n $ns &&
    yields_match "A request from $2 to $1" nginx 'the page of nginx' request $2 $1 &&
    times_out "A request from $3 to $1" request $3 $1
}
defined() { saying "The cluster has no kind $1; expected the operator to define it" kubectl get crd $1; }
has_pool() {
  defined ippools.crd.projectcalico.org && conforms ippools.crd.projectcalico.org \
    "want(\"the ranges\"; [.items[].spec.cidr]; [\"$(cat /opt/orrery/pod-subnet)\"]),
    want(\"{{param.tunnel.field}}\"; .items[0].spec.{{param.tunnel.field}}; \"{{param.tunnel.mode}}\")"
}
is_available() {
  defined tigerastatuses.operator.tigera.io &&
    conforms tigerastatus/calico 'want("Available"; one(.status.conditions[] | select(.type == "Available").status); "True")' &&
    ready node/controlplane && ready node/node01
}
guest_only() {
  admits reports guest clerk &&
    only_traffic "$ns/run=guest $ns/run=records $ns/ default/run=guest" $ns/run=reports "$ns/run=guest * 1-65535" "$ns/run=guest * 1-65535/UDP" "$ns/run=guest * 1-65535/SCTP"
}
# subject: calico-install
check 'The operator runs' rolled_out deployment/tigera-operator 1 -n tigera-operator
# subject: calico-ip-pool
check 'The IP pool covers the pod subnet, and uses {{param.tunnel.text}}' has_pool
# subjects: calico-install, calico-ip-pool
check 'Calico is available, and the nodes are Ready' is_available
# subjects: calico-install, calico-ip-pool
check 'Only clerk reaches records' admits records clerk guest
{{#hard}}
# subject: policy-ingress
check 'Only guest reaches reports' guest_only
{{/hard}}
guard 'The NetworkPolicy records is unchanged' unchanged networkpolicy/records .spec -n $ns
