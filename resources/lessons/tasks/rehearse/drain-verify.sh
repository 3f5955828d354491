. /opt/orrery/lesson.sh
# A dry run passes through the same budgets as a drain's eviction.
evictable() {
  local pod
  pod=$(pods_of web | head -1)
  [ -n "$pod" ] && echo '{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "'"$pod"'"}}' |
    kubectl create --raw "/api/v1/namespaces/default/pods/$pod/eviction?dryRun=All" -f - --request-timeout=3s
}
available() {
  saying 'Deployment `web` has \(.status.availableReplicas // 0) of \(.spec.replicas) replicas available. It needs at least 3, and all must be ready' \
    satisfies deployment/web '.spec.replicas >= 3 and .status.availableReplicas == .spec.replicas'
}
drainable() {
  available || return
  evictable || saying '\(.items[0] | "PodDisruptionBudget `\(.metadata.name)` keeps \(.status.desiredHealthy) of \(.status.expectedPods) pods"), so no pod can be evicted. Lower `minAvailable` in `web.yaml`, save, and apply the file' \
    satisfies poddisruptionbudgets false
}
check 'A pod of web can be evicted' drainable
guard 'A budget keeps at least two pods available' \
  saying '\(first(.items[] | "PodDisruptionBudget `\(.metadata.name)` keeps \(.status.desiredHealthy) of \(.status.expectedPods) pods")
    // "There is no PodDisruptionBudget"). Apply `web.yaml` with `minAvailable: 2`' \
  satisfies poddisruptionbudgets \
  'any(.items[]; .status.observedGeneration == .metadata.generation and .status.desiredHealthy >= 2
    and .status.expectedPods >= 3)'
