. /opt/orrery/lesson.sh
constrained() {
  local selector
  selector=$(selector_of deployment/web '.spec.template.spec.topologySpreadConstraints | map(select(.maxSkew == 1
    and .topologyKey == "topology.kubernetes.io/zone" and .whenUnsatisfiable == "DoNotSchedule"))[0].labelSelector') &&
    prints . field pods '.items[*].metadata.name' -l "app=web,$selector"
}
check 'web has 6 ready, up-to-date replicas' rolled_out deployment/web 6
check 'Zones a and b have 3 each' satisfies pods \
  '[.items[].spec.nodeName | {node01: "a", node02: "a", node03: "b", node04: "c"}[.]] | sort
    | add == "aaabbb"' -l app=web
guard 'web still enforces a skew of at most 1 between zones' constrained
guard 'The nodes are unchanged' unchanged nodes '.items[*].metadata.labels} {.items[*].spec.unschedulable'
