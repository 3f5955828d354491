. /opt/orrery/lesson.sh
available() {
  local replicas=$(field deployment/web .spec.replicas)
  rolled_out deployment/web $((replicas > 3 ? replicas : 3)) &&
    saying 'ledger has no ready replica' satisfies deployment/ledger '.status.readyReplicas >= 1'
}
check 'node01 is cordoned' saying 'node01 accepts new pods' equals true node/node01 .spec.unschedulable
check 'The pods of web were evicted, or moved by a rollout' saying 'No pod of web has been evicted' \
  happened ' create pods/eviction default/web-| deployments default/web .*spec\.template\.'
check 'Only DaemonSet pods are left on it' \
  saying 'node01 runs \([.items[].metadata | select(.ownerReferences[0].kind != "DaemonSet").name] | words)' \
  satisfies pods 'all(.items[]; .metadata.ownerReferences[0].kind == "DaemonSet")' \
  --all-namespaces --field-selector spec.nodeName=node01
check 'web has at least 3 ready replicas, and ledger at least 1' available
guard 'The budgets are unchanged' saying 'A budget was edited, added or deleted' \
  unchanged poddisruptionbudgets '.items[*].metadata.uid} {.items[*].metadata.generation'
deleted='^api \S+ delete\S* (pods|replicasets|deployments) default/(web|ledger)'
scaled_to_zero=' default/(web|ledger) .*spec\.replicas=0?( |$)'
guard 'No pods were deleted past their budget' \
  saying 'Pods of web or ledger were deleted or scaled away without an eviction' \
  not happened "$deleted|$scaled_to_zero"
