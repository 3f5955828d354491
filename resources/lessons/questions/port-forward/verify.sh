. /opt/orrery/lesson.sh
# additions: first, because a restart loses the pod's log.
check 'The NetworkPolicy exists' field networkpolicy/deny-all .metadata.name
# A forwarded connection comes from the pod's own loopback address.
check 'A request came through the tunnel' saying 'No pod has logged one' \
  prints '^(127\.0\.0\.1|::1) ' kubectl logs -l app=web --tail=20
