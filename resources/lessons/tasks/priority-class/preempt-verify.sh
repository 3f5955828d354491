. /opt/orrery/lesson.sh
check 'The PriorityClass critical has the value 100000, and is not the default' \
  satisfies priorityclass/critical '.value == 100000 and .globalDefault != true'
check 'checkout runs with that class' satisfies pods \
  'any(.items[]; .spec.priorityClassName == "critical" and .status.phase == "Running")' -l app=checkout
check 'The scheduler preempted a pod of batch' prints '(^| )batch-' field events '.items[*].involvedObject.name' \
  --field-selector reason=Preempted
guard 'batch is unchanged' unchanged deployment/batch '.metadata.uid} {.spec'
guard 'checkout still requests 1100m' \
  equals 1100m deployment/checkout '.spec.template.spec.containers[0].resources.requests.cpu'
guard 'The nodes are unchanged' unchanged nodes '.items[*].spec.taints} {.items[*].status.allocatable.cpu'
