. /opt/orrery/admission-policy.sh
closed() {
  conforms services '.items[] | select(.metadata.namespace | IN("finance", "people"))
    | must([.spec.ports[]?.nodePort // empty, .spec.externalIPs[]?] == []; "has Service \(.metadata.name) in \(.metadata.namespace), with the type \(.spec.type) and \(
      if .spec.externalIPs then "externalIPs" else "the node port \(.spec.ports[0].nodePort)" end). \(
      if .spec.externalIPs then "Remove that field" else "Change its type to `ClusterIP`, with these capitals" end)")' -A &&
    { not curl -s -m 1 controlplane:30432 || found 'Port 30432 still answers'; }
}
in_force() { no_load_balancer && no_node_port && no_address && no_change && by_label; }
check 'The open port is closed' closed
guard 'The policy is still in force' in_force
not_too_strict
