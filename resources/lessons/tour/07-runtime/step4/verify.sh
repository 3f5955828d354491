. /opt/orrery/lesson.sh
restarted() {
  prints . field pod/docs '.status.containerStatuses[0].lastState.terminated.containerID' && { ready pod/docs; return; }
  field pod/docs .metadata.name || found 'There is no pod docs. Choose Go back… to return to before you deleted it.' || return
  if unchanged pod/docs .metadata.uid; then found 'Its container has not been stopped yet.'
  else found 'This is a new pod, with its first container. Stop that container, and leave the pod.'; fi
}
check 'Pod docs runs in a new container' restarted
