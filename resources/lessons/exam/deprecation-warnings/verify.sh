. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
objects=$(yq -o json relay.yaml 2>/dev/null | jq -s 'map(.items[]? // .)')
in_file() { jq -en --argjson objects "$objects" "\$objects | $1"; }
# migrated KIND FILTER: the filter is true of an object of that kind in the file, and of one in the cluster.
migrated() {
  saying "relay.yaml has no such $1" in_file "any(.[]; .kind == \"$1\" and ($2))" &&
    saying "relay.yaml has the $1, but the namespace differs" satisfies "$1" "any(.items[]; $2)" $ns
}
has_slice() {
  saying 'relay.yaml still has the Endpoints' in_file 'all(.[]; .kind != "Endpoints")' &&
    not kubectl get endpoints/mainframe $ns && migrated Service '.metadata.name == "mainframe"' && migrated EndpointSlice '
      .metadata.labels["kubernetes.io/service-name"] == "mainframe" and [.endpoints[]?.addresses[]] == ["{{param.address}}"]
      and [.ports[] | .name, .port] == ["ledger", 7010]'
}
check 'An EndpointSlice has replaced the Endpoints' has_slice
check 'relay has its seccomp profile in a field' migrated Deployment '.spec.template |
  .metadata.annotations["seccomp.security.alpha.kubernetes.io/pod"] == null and
  (.spec | .containers[0].securityContext.seccompProfile // .securityContext.seccompProfile).type == "RuntimeDefault"'
check 'manifest runs at 06:15 in {{param.zone}}' migrated CronJob \
  '.spec | .timeZone == "{{param.zone}}" and (.schedule | test("^15 0?6 [*] [*] [*]$"))'
check 'The Berth uses v1, and keeps its size' migrated Berth \
  '.apiVersion == "port.example/v1" and .metadata.name == "north" and .spec.capacity == {{param.size}}'
{{#hard}}
check 'relay spreads by the stable zone label' migrated Deployment \
  '[.spec.template.spec.topologySpreadConstraints[]?.topologyKey] == ["topology.kubernetes.io/zone"]'
check 'crd.txt names the other definition' \
  test "$(sed 's|.*/||' answers/crd.txt 2>/dev/null | xargs)" = moorings.port.example
{{/hard}}
