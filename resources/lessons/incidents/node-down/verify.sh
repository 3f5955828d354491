. /opt/orrery/lesson.sh
spread='.spec.template | .metadata.labels as $labels | .spec
  | [(.topologySpreadConstraints[]? | select(.maxSkew <= 2)),
     (.affinity.podAntiAffinity | .requiredDuringSchedulingIgnoredDuringExecution[]?,
       .preferredDuringSchedulingIgnoredDuringExecution[]?.podAffinityTerm)]
  | any(.topologyKey == "kubernetes.io/hostname" and .labelSelector != null
      and (.labelSelector.matchLabels // {} | to_entries | all($labels[.key] == .value))
      and (.labelSelector.matchExpressions // []
        | all(.operator == "Exists" and $labels[.key] != null or .operator == "In" and IN($labels[.key]; .values[]))))'
both='[.items[] | select(.metadata.deletionTimestamp == null and .metadata.ownerReferences[0].kind == "ReplicaSet")
  | select(any(.status.conditions[]?; .type == "Ready" and .status == "True")).spec.nodeName]
  | contains(["node02", "node03"])'
check 'storefront has 4 ready replicas' rolled_out deployment/storefront 4 -n shop
check 'The replicas run on node02 and node03' \
  saying 'Ready pods run on: \([.items[] | select(.metadata.deletionTimestamp == null
    and any(.status.conditions[]?; .type == "Ready" and .status == "True")).spec.nodeName] | unique | words)' \
  satisfies pods "$both" -n shop -l app=storefront
check 'A rule spreads its pods over nodes' \
  saying 'Nothing in the Deployment keeps its pods from gathering on one node' \
  satisfies deployment/storefront "$spread" -n shop
guard 'node01 stayed out of service; otherwise, restart the incident' saying 'The kubelet of node01 was started' \
  not happened 'start node01 kubelet'
