. /opt/orrery/lesson.sh
constrained() {
  local selector
  selector=$(saying 'web has no constraint on zones with a selector, maxSkew 1 and DoNotSchedule' \
    selector_of deployment/web '.spec.template.spec.topologySpreadConstraints | map(select(.maxSkew == 1
    and .topologyKey == "topology.kubernetes.io/zone" and .whenUnsatisfiable == "DoNotSchedule"))[0]
    | select(.labelSelector) | .labelSelector * if any(.matchLabelKeys[]?; . == "app") then {matchLabels: {app: "web"}} else {} end') &&
    saying 'The constraint does not count exactly the pods of web' \
      equals "$(field pods '.items[*].metadata.name' -l app=web)" pods '.items[*].metadata.name' -l "$selector"
}
check 'web enforces a skew of at most 1 between zones, counting its own pods' constrained
check 'It has 6 ready, up-to-date replicas' rolled_out deployment/web 6
check 'Each zone has 2 of them' \
  saying '\([.items[].spec.nodeName // "" | {node01: "a", node02: "a", node03: "b", node04: "c"}[.] // "no zone"]
    | "The pods: \(group_by(.) | map("\(length) in \(.[0])") | words)")' satisfies pods \
  '[.items[].spec.nodeName | {node01: "a", node02: "a", node03: "b", node04: "c"}[.]] | sort
    | add == "aabbcc"' -l app=web
