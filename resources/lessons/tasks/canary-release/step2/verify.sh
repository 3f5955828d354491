. /opt/orrery/lesson.sh
endpoints=$(endpoints_of shop)
check 'green has 3 ready replicas' rolled_out deployment/green 3
check 'They are the only endpoints of the Service' \
  saying "Its ready endpoints are: $(echo ${endpoints:-none})" test "$endpoints" = "$(pods_of green)"
check 'The Service responds with httpd' prints 'It works' responds shop 80
check 'blue still has 3 ready replicas' rolled_out deployment/blue 3
for name in blue green; do guard "$name keeps its image" unchanged deployments/$name ..image; done
