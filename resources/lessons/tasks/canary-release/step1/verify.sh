. /opt/orrery/lesson.sh
endpoints=$(endpoints_of shop)
count=$(wc -w <<< "$endpoints")
has_endpoints() {
  local count
  count=$(pods_of "$1" | grep -cFx "$endpoints")
  [ "$count" = "$2" ] || found "Replicas of $1 among the endpoints: $count"
}
check 'The Service has 4 ready endpoints' saying "It has $count" test "$count" = 4
check '3 are replicas of blue' has_endpoints blue 3
check '1 is a replica of green' has_endpoints green 1
check 'The Service responds' responds shop 80
for name in blue green; do guard "$name keeps its image" unchanged deployments/$name ..image; done
