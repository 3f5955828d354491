. /opt/orrery/lesson.sh
keeps_apart() {
  local selector
  selector=$(saying 'cache has no required pod anti-affinity by host name that holds across releases' \
    selector_of deployment/cache '.spec.template.spec.affinity.podAntiAffinity
    .requiredDuringSchedulingIgnoredDuringExecution
      | map(select(.topologyKey == "kubernetes.io/hostname" and .matchLabelKeys == null))[0].labelSelector') &&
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
guard 'It keeps the disk rule' saying 'cache has no required node affinity for the label disk' \
  prints '"disk"' field deployment/cache \
  .spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution
