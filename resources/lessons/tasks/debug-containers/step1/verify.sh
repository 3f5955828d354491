. /opt/orrery/lesson.sh
targeting='[.spec.ephemeralContainers[]? | select(.targetContainerName == "server").name]'
check 'An ephemeral container targets server' conforms pod/api '
  must(.spec.ephemeralContainers; "has no ephemeral container yet"),
  must('"$targeting"' != []; .spec.ephemeralContainers[-1]
    | "has the ephemeral container `\(.name)`, whose target is \(.targetContainerName // "not set"). It cannot change, so add one with a new name")'
check 'It is running' conforms pod/api "$targeting"' as $names | must($names != []; "has no ephemeral container that targets server"),
  ([.status.ephemeralContainerStatuses[]? | select(.name | IN($names[]))] | must(any(.state.running);
    if length > 0 and all(.state.terminated)
    then "has the container `\(last.name)`, which has ended. Add one with a new name, and end the command with -- sleep 3600"
    else "has not started container `\($names | last)`: \(last.state.waiting.reason // "it is waiting")" end))'
