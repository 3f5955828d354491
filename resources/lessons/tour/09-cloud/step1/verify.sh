. /opt/orrery/lesson.sh
check 'Service web has an external IP' \
  saying 'Its type is \(.spec.type), and it has no external IP yet' satisfies service/web '.status.loadBalancer.ingress[0].ip'
check 'You named the call' answered 'put ?load ?balancer' \
  'Read the call on the line between web and its load balancer'
