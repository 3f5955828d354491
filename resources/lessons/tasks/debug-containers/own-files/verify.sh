. /opt/orrery/lesson.sh
check 'An ephemeral container has listed /data' conforms pod/api '
  [.spec.ephemeralContainers[]? | select(.command + .args // [] | join(" ") | test("\\bls\\b.* /data/?$")).name] as $names
  | must($names != []; "has no ephemeral container with the command ls /data yet"),
    must(any(.status.ephemeralContainerStatuses[]?; (.name | IN($names[])) and .state.terminated); "is still starting container `\($names | last)`")'
