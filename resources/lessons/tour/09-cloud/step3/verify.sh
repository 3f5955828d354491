. /opt/orrery/lesson.sh
check 'Service second exists without an external IP' \
  saying 'It has one, so cloud-controller-manager was running when it was created' \
  equals '' service/second .status.loadBalancer.ingress
