. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
fetch() { kubectl exec "$1" $ns -- wget -q -T 1 -O - "http://$2" 2>&1; }
address() { kubectl get pods -l "$1" $ns -o 'jsonpath={.items[0].status.podIP}'; }
records=$(address app=records) scanner=$(address run=scanner) portal=$(address app=portal)
admitted() {
  satisfies deployment/portal '.spec.template.metadata.labels | .["{{param.label}}"] == "granted" and
    .tier == "front"' $ns &&
    prints '12 records' fetch deployment/portal $records:8000
}
# A port that is allowed and closed refuses the connection instead.
confined() {
  field networkpolicy/portal-egress .spec $ns && prints 'timed out' fetch deployment/portal $scanner &&
    prints 'timed out' fetch deployment/portal $records:81 &&
    prints 'timed out' fetch deployment/portal $scanner:8000 &&
    prints 'timed out' fetch deployment/portal 10.96.0.10:9153 && prints nginx fetch scanner $portal
}
works_by_name() {
  prints Egress field networkpolicy/portal-egress .spec.policyTypes $ns &&
    prints '12 records' fetch deployment/portal records:{{param.port}}
}
published() {
  equals {{param.nodePort}} service/portal '.spec.ports[?(@.port==80)].nodePort' $ns && backs portal portal $ns &&
    prints nginx curl -fs -m 1 controlplane:{{param.nodePort}}
}
policies_kept() {
  unchanged networkpolicy/records-clients .spec $ns && unchanged networkpolicy/records-metrics .spec $ns &&
    satisfies networkpolicies '[.items[] | select(.spec.ingress)] | length == 2' $ns
}
# A node can always reach its own pods, whatever the policies say.
check 'Service records leads to its pods' serves '12 records' records {{param.port}} records $ns
check 'The pods of portal have what the policy of records asks for' admitted
check 'portal-egress blocks other pods and ports, for portal alone' confined
check 'With that policy, portal reaches records by name' works_by_name
{{#hard}}
check 'Service portal responds on node port {{param.nodePort}}' published
check 'It keeps each client on one pod' equals ClientIP service/portal .spec.sessionAffinity $ns
{{/hard}}
guard 'The ingress policies are unchanged' policies_kept
guard 'scanner is locked out of records' prints 'timed out' fetch scanner $records:8000
