. /opt/orrery/lesson.sh
check 'next-in-line ranks between batch and critical, and is not the default' \
  saying 'It has the value \(.value), and is \(if .globalDefault then "" else "not " end)the default' \
  satisfies priorityclass/next-in-line '.value > 0 and .value < 100000 and .globalDefault != true'
check 'It never preempts' equals Never priorityclass/next-in-line .preemptionPolicy
check 'checkout is scaled to 0' equals 0 deployment/checkout .spec.replicas
check 'reports runs with that class' \
  saying 'Its pods: \([.items[] | "\(.status.phase) with the class \(.spec.priorityClassName | words)"
    + " and the policy \(.spec.preemptionPolicy)"] | words)' satisfies pods \
  'any(.items[]; .spec.priorityClassName == "next-in-line" and .spec.preemptionPolicy == "Never"
    and .metadata.ownerReferences and .status.phase == "Running")' \
  -l app=reports
guard 'batch is unchanged' saying 'batch was edited, scaled or replaced' \
  unchanged deployment/batch '.metadata.uid} {.spec'
guard 'reports still requests 1100m' \
  equals 1100m deployment/reports '.spec.template.spec.containers[0].resources.requests.cpu'
