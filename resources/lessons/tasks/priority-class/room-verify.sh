. /opt/orrery/priority.sh
check 'checkout is scaled to 0' conforms deployment/checkout 'must(.spec.replicas == 0; "still has replicas: \(.spec.replicas)")'
check 'A waiting pod has got the place' has_pod reports "$waits_in_line"' and .status.phase == "Running"' \
  'The pod that is next in the queue has not started yet'
guard 'next-in-line never preempts' next_in_line_is_right
guard 'batch is unchanged' batch_is_unchanged
guard 'reports still requests 1100m' keeps_request reports
