. /opt/orrery/lesson.sh
check 'The PriorityClass critical has the value 100000, and is not the default' \
  saying 'It has the value \(.value), and is \(if .globalDefault then "" else "not " end)the default' \
  satisfies priorityclass/critical '.value == 100000 and .globalDefault != true'
check 'checkout runs with that class' \
  saying 'Its pods: \([.items[] | "\(.status.phase) with the class \(.spec.priorityClassName | words)"] | words)' \
  satisfies pods \
  'any(.items[]; .metadata.ownerReferences and .spec.priorityClassName == "critical" and .status.phase == "Running")' -l app=checkout
check 'The scheduler preempted a pod of batch' saying 'No event shows that a pod of batch was preempted' \
  prints '(^| )batch-' field events '.items[*].involvedObject.name' \
  --field-selector reason=Preempted
guard 'batch is unchanged' saying 'batch was edited, scaled or replaced' \
  unchanged deployment/batch '.metadata.uid} {.spec'
guard 'checkout still requests 1100m' \
  equals 1100m deployment/checkout '.spec.template.spec.containers[0].resources.requests.cpu'
guard 'The nodes are unchanged' saying 'The taints or the CPU of a node have changed' \
  unchanged nodes '.items[*].spec.taints} {.items[*].status.allocatable.cpu'
