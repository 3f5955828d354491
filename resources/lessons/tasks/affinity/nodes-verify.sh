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
check 'cache requires an ssd or nvme disk, and accepts both' \
  saying 'cache accepts new nodes with these disks: \(split(" ") | words)' prints '^nvme ssd$' admitted
check 'Its pods are on such nodes' saying 'The pods are on: \(split(" ") | words)' \
  prints '^node0[23] node0[23]$' field pods '.items[*].spec.nodeName' -l app=cache
check 'It has 2 ready, up-to-date replicas' rolled_out deployment/cache 2
guard 'The nodes are unchanged' saying 'The labels or settings of a node have changed' \
  unchanged nodes '.items[*].metadata.labels} {.items[*].spec'
