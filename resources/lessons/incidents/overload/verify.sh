. /opt/orrery/lesson.sh
# The autoscaler leaves a deviation of up to 10% alone.
check 'The pods use no more CPU than the target allows' \
  saying '\(.status.currentMetrics[0].resource.current.averageUtilization
    | if . then "They use \(.)% of the CPU that they request" else "The autoscaler has no CPU figure" end)' \
  satisfies hpa/search \
  '.status.currentMetrics[0].resource.current.averageUtilization // 0 | . > 0 and . <= 77' -n shop
check 'The autoscaler has room for 2 more replicas' \
  saying 'It has asked for \(.status.desiredReplicas) of at most \(.spec.maxReplicas) replicas\(
    if any(.status.conditions[]?; .reason == "TooManyReplicas") then ", and would take more" else "" end)' \
  satisfies hpa/search '.spec.maxReplicas >= .status.desiredReplicas + 2 and .status.currentReplicas > 0
    and any(.status.conditions[]; .reason == "TooManyReplicas") == false' -n shop
guard 'The autoscaler can shrink search to 2 replicas' \
  saying '\(if .spec.minReplicas == 2 then "It never scales down" else "Its minimum is \(.spec.minReplicas)" end)' \
  satisfies hpa/search \
  '.spec.minReplicas == 2 and .spec.behavior.scaleDown.selectPolicy != "Disabled"' -n shop
guard 'The autoscaler has the same Deployment and CPU target' saying 'Its target or its metrics have changed' \
  unchanged hpa/search '.spec.scaleTargetRef.name} {.spec.metrics' -n shop
guard 'search runs the program of its image, with nothing mounted over it' \
  saying 'The container has a command, arguments or a mount of its own' satisfies deployment/search \
  '.spec.template.spec.containers[0] | (.command // .args // .volumeMounts) == null' -n shop
