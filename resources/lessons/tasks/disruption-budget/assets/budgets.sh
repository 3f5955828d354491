. /opt/orrery/lesson.sh

evicted_web=' create pods/eviction default/web-| deployments default/web .*spec\.template\.'

cordoned() {
  saying 'Node `node01` still accepts new pods. Run `kubectl drain`, which cordons it' equals true node/node01 .spec.unschedulable
}

# guard_budgets: nobody has changed a budget, or removed pods in a way that ignores it.
guard_budgets() {
  local deleted='^api \S+ delete\S* (pods|replicasets|deployments) default/(web|ledger)'
  local scaled_to_zero=' default/(web|ledger) .*spec\.replicas=0?( |$)'
  guard 'The budgets are unchanged' saying 'A budget was edited, added or deleted. Choose Restart to try again' \
    unchanged poddisruptionbudgets '.items[*].metadata.uid} {.items[*].metadata.generation'
  guard 'No pods were deleted past their budget' \
    saying 'Pods of `web` or `ledger` were deleted or scaled to zero, which ignores their budget. Choose Restart to try again' \
    not happened "$deleted|$scaled_to_zero"
}
