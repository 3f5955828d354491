. /opt/orrery/lesson.sh
# A dry run passes through the same budgets as a drain's eviction.
evictable() {
  local pod
  pod=$(pods_of web | head -1)
  [ -n "$pod" ] && echo '{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "'"$pod"'"}}' |
    kubectl create --raw "/api/v1/namespaces/default/pods/$pod/eviction?dryRun=All" -f - --request-timeout=3s
}
available() {
  saying 'web has \(.status.availableReplicas // 0) of \(.spec.replicas) replicas available' \
    satisfies deployment/web '.spec.replicas >= 3 and .status.availableReplicas == .spec.replicas'
}
drainable() { available && saying 'The API server refuses to evict a pod of web' evictable; }
check 'A pod of web can be evicted' drainable
guard 'A budget keeps at least two pods available' \
  saying 'Budgets: \([.items[]
    | "\(.metadata.name) keeps \(.status.desiredHealthy) of \(.status.expectedPods) pods"] | words)' \
  satisfies poddisruptionbudgets \
  'any(.items[]; .status.observedGeneration == .metadata.generation and .status.desiredHealthy >= 2
    and .status.expectedPods >= 3)'
