. /opt/orrery/lesson.sh
# additions: first
pod=$(pods_of web | head -1)
restarted_by_probe() {
  local event
  for event in $(field events '.items[*].metadata.name' --field-selector "reason=Killing,involvedObject.name=$pod"); do
    prints 'failed liveness probe' field "event/$event" .message && ! happened " events default/$event" && return
  done
  found 'The kubelet has recorded no such event for the present pod'
}
check 'The kubelet stopped the container for its liveness probe' restarted_by_probe
check 'The container restarted' saying 'The container of the present pod has not restarted' \
  prints '[1-9]' field "pod/$pod" '.status.containerStatuses[0].restartCount'
check 'The Service responds on /healthz' responds web 80/healthz
