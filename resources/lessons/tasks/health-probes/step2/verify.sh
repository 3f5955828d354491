. /opt/orrery/lesson.sh
# additions: first
pod=$(pods_of web | head -1)
restarted_by_probe() {
  local event
  for event in $(field events '.items[*].metadata.name' --field-selector "reason=Killing,involvedObject.name=$pod"); do
    prints 'failed liveness probe' field "event/$event" .message && ! happened " events default/$event" && return
  done
  if kubectl exec "$pod" -- test -e /usr/share/nginx/html/healthz; then found "Pod \`$pod\` has the file /usr/share/nginx/html/healthz, so its probe passes"
  else found 'The probe has not failed three times yet'; fi
}
check 'The kubelet stopped the container for its liveness probe' restarted_by_probe
check 'The container restarted' saying "The container of pod \`$pod\` has not restarted yet" \
  prints '[1-9]' field "pod/$pod" '.status.containerStatuses[0].restartCount'
check 'The Service responds on /healthz' responds web 80/healthz
