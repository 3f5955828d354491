. /opt/orrery/lesson.sh
# The disks that the required terms admit, of those that a node could have.
admitted() {
  kubectl get deployment cache -o json | jq -r '.spec.template.spec
    | .affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms as $terms
    | [("hdd", "nvme", "ssd", "tape") as $disk | select(any($terms[]; all(.matchExpressions[];
        .key == "disk" and (.operator == "Exists" or (.operator == "In") == any(.values[]; . == $disk))))) | $disk]
    | join(" ")'
}
check 'cache requires an ssd or nvme disk, and accepts both' \
  saying '\(if . == "" then "cache has no required node affinity for disk alone" else "cache accepts: \(.)" end)' \
  prints '^nvme ssd$' admitted
check 'Its pods are on such nodes' saying 'The pods are on: \(split(" ") | words)' \
  prints '^node0[23] node0[23]$' field pods '.items[*].spec.nodeName' -l app=cache
check 'It has 2 ready, up-to-date replicas' rolled_out deployment/cache 2
guard 'The nodes are unchanged' saying 'The labels or settings of a node have changed' \
  unchanged nodes '.items[*].metadata.labels} {.items[*].spec'
