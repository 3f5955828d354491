. /opt/orrery/lesson.sh
address=$(field gateway/edge '.status.addresses[0].value')
only_tiles() {
  conforms referencegrants 'must(.items != []; "has no ReferenceGrant yet. Set metadata.namespace to geo, and apply the file"),
    ([.items[].spec.to[] | select(.kind == "Service").name] | unique
      | must(all(. != null); "has a grant without a name under to, so routes may use every Service there"),
        must(. == ["tiles"]; "grants the Services \(shown). Grant only tiles, with kind Service"))' -n geo
}
answers() {
  local status
  status=$(curl -s -m 1 -H 'Host: maps.example' "http://$address" -o /dev/null -w '%{http_code}')
  [ "$status" != 200 ] || return 0
  conforms referencegrants '.items[].spec.from[]
    | must(.namespace == "default"; "has a grant from the namespace \(.namespace). Under from, name default, where the route is"),
      must(.kind == "HTTPRoute"; "has a grant from the kind \(.kind). The reference comes from an HTTPRoute")' -n geo &&
    found "A request for maps.example still gets ${status/000/no answer}"
}
check 'geo grants only the Service tiles' only_tiles
check 'maps.example answers' answers
