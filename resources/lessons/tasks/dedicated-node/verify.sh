. /opt/orrery/lesson.sh
pod() { satisfies "deployment/$1" ".spec.template.spec | $2"; }
tolerates='any(.tolerations[]?; (.effect // "NoSchedule") == "NoSchedule" and (.key // "team") == "team"
  and (.operator == "Exists" or .value == "data"))'
nodes() { field pods '.items[*].spec.nodeName' -l "app=$1"; }
check 'Only node02 has the label' saying 'Nodes with team=data: \([.items[].metadata.name] | words)' \
  equals node02 nodes '.items[*].metadata.name' -l team=data
check 'node02 has the taint' saying 'Its taints: \([.spec.taints[]? | "\(.key)=\(.value // ""):\(.effect)"] | words)' \
  satisfies node/node02 'any(.spec.taints[]?; [.key, .value, .effect] == ["team", "data", "NoSchedule"])'
check 'reports is scheduled by requiring the label' \
  saying '\(if .spec.template.spec.nodeName then "reports names its node, which bypasses the scheduler"
    else "reports may run on nodes without team=data" end)' pod reports 'select(.nodeName == null)
  | .nodeSelector.team == "data" or
  (.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms // [{}]
    | all(any(.matchExpressions[]?; . == {key: "team", operator: "In", values: ["data"]})))'
check 'reports tolerates the taint' saying 'No toleration of reports matches team=data:NoSchedule' pod reports "$tolerates"
check 'Both reports pods are on node02' saying 'The pods are on: \(split(" ") | words)' prints '^node02 node02$' nodes reports
check 'No web pod is on node02' saying 'The pods are on: \(split(" ") | words)' not prints node02 nodes web
for name in reports web; do check "$name has 2 ready replicas" rolled_out deployment/$name 2; done
guard 'reports does not tolerate every taint' \
  saying 'reports has a toleration without a key, which matches every taint' pod reports 'all(.tolerations[]?; .key)'
guard 'web does not tolerate the taint' saying 'A toleration of web matches team=data:NoSchedule' \
  pod web "$tolerates | not"
