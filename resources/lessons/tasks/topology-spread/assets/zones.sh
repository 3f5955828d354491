. /opt/orrery/lesson.sh

# Sets `selector` to the pods that the strict constraint on zones counts.
strict_constraint() {
  selector=$(selector_of deployment/web '.spec.template.spec.topologySpreadConstraints | map(select(.maxSkew == 1
    and .topologyKey == "topology.kubernetes.io/zone" and .whenUnsatisfiable == "DoNotSchedule"))[0]
    | select(.labelSelector) | .labelSelector * if any(.matchLabelKeys[]?; . == "app") then {matchLabels: {app: "web"}} else {} end') ||
    conforms deployment/web 'pod.topologySpreadConstraints | must(.; "has no topologySpreadConstraints yet. Add them to web.yaml, and apply the file"),
      (.[0] | must(.topologyKey == "topology.kubernetes.io/zone"; "has the topologyKey \(.topologyKey). The label for zones is topology.kubernetes.io/zone"),
        must(.maxSkew == 1; "has maxSkew \(.maxSkew). The zones may differ by only 1 pod"),
        must(.whenUnsatisfiable == "DoNotSchedule"; "has whenUnsatisfiable \(.whenUnsatisfiable), which is only a preference. Use DoNotSchedule")),
      "has a constraint without a labelSelector, so it counts no pods"'
}

# spread ZONES: the pods' zones, in order, such as aabbcc.
spread() {
  conforms pods '(.items | length) as $count | [.items[].spec.nodeName // "" | {node01: "a", node02: "a", node03: "b", node04: "c"}[.]] | sort
    | must(all(. != null) and add == "'"$1"'"; "has these pods of web: \(group_by(.)
      | map("\(length) \(if .[0] then "in zone " + .[0] else "without a zone" end)") | join(", "))\(
      if $count > 6 then ". That includes old pods, which the rollout has not removed yet" else "" end)")' -l app=web
}
