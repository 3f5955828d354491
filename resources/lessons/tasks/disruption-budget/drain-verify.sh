. /opt/orrery/lesson.sh
available() { rolled_out deployment/web 3 && satisfies deployment/ledger '.status.readyReplicas >= 1'; }
check 'node01 is cordoned' equals true node/node01 .spec.unschedulable
check 'The pods of web were evicted' happened ' create pods/eviction default/web-'
check 'Only DaemonSet pods are left on it' \
  satisfies pods 'all(.items[]; .metadata.ownerReferences[0].kind == "DaemonSet")' \
  --all-namespaces --field-selector spec.nodeName=node01
check 'web has 3 ready replicas, and ledger at least 1' available
guard 'The budgets are unchanged' \
  unchanged poddisruptionbudgets '.items[*].metadata.uid} {.items[*].metadata.generation'
deleted='^api \S+ delete\S* (pods|replicasets|deployments) default/(web|ledger)'
scaled_to_zero=' default/(web|ledger) .*spec\.replicas=0?( |$)'
guard 'No pods were deleted past their budget' not happened "$deleted|$scaled_to_zero"
