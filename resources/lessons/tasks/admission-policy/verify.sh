. /opt/orrery/lesson.sh
# create NAMESPACE FIELDS
create() {
  kubectl -n "$1" create --dry-run=server -f - 2>&1 <<EOF
{"apiVersion": "v1", "kind": "Service", "metadata": {"name": "orrery-check"}, "spec": {"ports": [{"port": 80}], $2}}
EOF
}
denied() { [[ $("$@" 2>&1) == *ValidatingAdmissionPolicy*'denied request'* ]]; }
no_type() {
  denied create finance '"type": "NodePort"' || found 'finance accepts a NodePort Service' || return
  denied create people '"type": "LoadBalancer"' || found 'people accepts a LoadBalancer Service' || return
  satisfies validatingadmissionpolicies,validatingadmissionpolicybindings 'any(.items[].spec | .. | objects;
    .matchLabels.exposure? == "internal" or (.key == "exposure" and .values == ["internal"])
    or (.expression // "" | contains("exposure")))' ||
    found 'No policy or binding selects by exposure=internal, so a namespace that is labelled later is treated wrongly'
}
no_address() { denied create finance '"externalIPs": ["192.0.2.7"]' || found 'finance accepts a Service with externalIPs'; }
no_change() {
  denied kubectl -n people patch service directory -p '{"spec": {"type": "NodePort"}}' --dry-run=server ||
    found 'The Service directory in people can be changed to NodePort' || return
  denied kubectl -n people patch service directory -p '{"spec": {"externalIPs": ["192.0.2.7"]}}' --dry-run=server ||
    found 'The Service directory in people can be given externalIPs'
}
closed() {
  not curl -s -m 1 controlplane:30432 || found 'ledger still has a node port' || return
  saying 'A Service in finance or people still has a node port or externalIPs' satisfies services 'all(.items[]
    | select(.metadata.namespace | IN("finance", "people")).spec; [.ports[]?.nodePort // empty, .externalIPs[]?] == [])' -A
}
accepts() {
  local said
  said=$(create "$@") || found "$1 answers: ${said##*denied request: }"
}
others_free() { accepts edge '"type": "NodePort"' && accepts default '"type": "LoadBalancer", "externalIPs": ["192.0.2.7"]'; }
check 'NodePort and LoadBalancer Services are rejected' no_type
check 'externalIPs are rejected' no_address
check 'An existing Service cannot be opened' no_change
check 'The open port is closed' closed
guard 'ClusterIP Services are accepted' accepts finance '"type": "ClusterIP"'
guard 'Other namespaces are free' others_free
guard 'ledger works inside the cluster' prints balances responds ledger 80 -n finance
