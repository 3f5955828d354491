. /opt/orrery/lesson.sh
# The disks of the new nodes that could take a pod. Such a node has the usual labels too.
admitted() {
  kubectl get deployment cache -o json | jq -r '.spec.template.spec | . as $pod
    | def holds($node): $node[.key] as $value | any(.values[]?; . == $value) as $listed
      | {In: $listed, NotIn: ($listed | not), Exists: ($value != null), DoesNotExist: ($value == null)}[.operator];
    (.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms // [{}]) as $terms
    | [["hdd", "nvme", "ssd", "none", ($terms[].matchExpressions[]? | select(.key == "disk").values[]?)] | unique[] | . as $disk
      | ({"kubernetes.io/os": "linux", "kubernetes.io/hostname": "new"} + if . == "none" then {} else {disk: .} end) as $node
      | select(($pod.nodeSelector // {} | to_entries | all($node[.key] == .value))
        and any($terms[]; all(.matchExpressions[]?; holds($node))))] | join(" ")'
}
keeps_apart() {
  local selector
  selector=$(saying 'cache has no required pod anti-affinity by host name that holds across releases' \
    selector_of deployment/cache '.spec.template.spec.affinity.podAntiAffinity
    .requiredDuringSchedulingIgnoredDuringExecution
      | map(select((.topologyKey | IN("kubernetes.io/hostname", "disk")) and (.matchLabelKeys // []) - ["app"] == []
        and (.namespaceSelector or any((.namespaces // ["default"])[]; . == "default"))))[0]
      | select(.labelSelector) | .labelSelector * if .matchLabelKeys then {matchLabels: {app: "cache"}} else {} end') &&
    saying 'The rule does not select exactly the pods of cache' \
      equals "$(field pods '.items[*].metadata.name' -l app=cache)" pods '.items[*].metadata.name' -l "$selector"
}
one_at_a_time() {
  satisfies deployment/cache '.spec.strategy.rollingUpdate | (.maxUnavailable | tostring) as $most
    | if $most | endswith("%") then ($most | rtrimstr("%") | tonumber) as $percent
        | $percent < 100 and ($percent >= 50 or .maxSurge == 0 or .maxSurge == "0%")
      else $most == "1" end'
}
check 'A pod of cache may never share a node with another, of any release' keeps_apart
check 'An update can stop one old pod first, but not both' \
  saying 'The strategy is \(.spec.strategy | [.type, .rollingUpdate] | words)' one_at_a_time
check 'It has 2 ready, up-to-date replicas' rolled_out deployment/cache 2
check 'They are on node02 and node03' saying 'The pods are on: \(split(" ") | words)' \
  prints '^(node02 node03|node03 node02)$' field pods '.items[*].spec.nodeName' -l app=cache
guard 'It keeps the disk rule' \
  saying 'cache accepts new nodes with these disks: \(split(" ") | words)' prints '^nvme ssd$' admitted
