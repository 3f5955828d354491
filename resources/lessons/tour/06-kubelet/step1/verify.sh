. /opt/orrery/lesson.sh
tried() {
  field pod/reports .metadata.name || return
  saying 'It has not reported a failed mount for this pod' satisfies events \
    'any(.items[]; .reason == "FailedMount" and .involvedObject.name == "reports")'
}
check 'The kubelet has tried to start pod reports' tried
