. /opt/orrery/lesson.sh
balanced() {
  saying 'Its type is \(.spec.type), and it has no external IP yet' satisfies service/api '.status.loadBalancer.ingress[0].ip' &&
    serves nginx api 80 api
}
check 'Service api has an external IP, and leads to its pods' balanced
check 'second has no load balancer' saying 'The Service second still has the type LoadBalancer' \
  satisfies services 'all(.items[]; .metadata.name != "second" or .spec.type != "LoadBalancer")'
