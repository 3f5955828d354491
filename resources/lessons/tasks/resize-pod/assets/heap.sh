. /opt/orrery/lesson.sh

restarts_for_memory() {
  conforms pod/heap '[.spec.containers[0].resizePolicy[]? | select(.restartPolicy == "RestartContainer").resourceName]
    | must(. == ["memory"]; (if . == [] then "has no resizePolicy with RestartContainer" else "restarts after a resize of \(join(" and "))" end)
      + ". Change heap.yaml, save it, and replace the pod")'
}
