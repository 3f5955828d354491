. /opt/orrery/lesson.sh
address=$(field gateway/edge '.status.addresses[0].value')
check 'maps.example answers' yields 'A request for maps.example' 200 \
  curl -sS -m 1 -H 'Host: maps.example' "http://$address" -o /dev/null -w '%{http_code}'
check 'geo grants only the Service tiles' conforms referencegrants \
  'want("grants for the Services"; [.items[].spec.to[] | select(.kind == "Service") | .name // "(all)"] | unique; ["tiles"])' -n geo
