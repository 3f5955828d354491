. /opt/orrery/lesson.sh
restarted() {
  prints '^[1-9]' field pod/docs '.status.containerStatuses[0].restartCount' && { ready pod/docs; return; }
  field pod/docs .metadata.name || found 'There is no pod docs. Choose Go back… to return to before you deleted it.' || return
  if unchanged pod/docs .metadata.uid; then found 'Its restart count is still 0.'
  else found 'This is a new pod, with its first container. Stop that container, and leave the pod.'; fi
}
check 'Pod docs runs in a new container' restarted
