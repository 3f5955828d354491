. /opt/orrery/priority.sh
runs() {
  names_class checkout critical && has_pod checkout '.spec.priorityClassName == "critical" and .status.phase == "Running"' \
    'No pod of checkout with that class is running yet'
}
check 'checkout runs with the class critical' runs
check 'The scheduler preempted a pod of batch' saying 'No event shows that a pod of batch was preempted' \
  prints '(^| )batch-' field events '.items[*].involvedObject.name' \
  --field-selector reason=Preempted
guard 'critical has the value 100000' critical_is_right
guard 'batch is unchanged' batch_is_unchanged
guard 'checkout still requests 1100m' keeps_request checkout
guard 'The nodes are unchanged' saying 'The taints or the CPU of a node have changed' \
  unchanged nodes '.items[*].spec.taints} {.items[*].status.allocatable.cpu'
