. /opt/orrery/branches.sh
# additions: first, because the solution's requests count for only ten seconds.
check 'You are in a cluster where no pod was deleted' no_pod_deleted \
  'Pods were deleted in this cluster. Branch to before the first deletion, or click Branch if you have one.'
check 'Requests are reaching web' has_traffic
