. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
conflicted() {
  prints '^default/web conflict' orrery-debug steps deployment-controller && return
  if orrery-debug held deployment-controller && prints . orrery-debug queue deployment-controller; then
    found 'Run the command, and then choose Step'
  else found 'The controller went on too early. Choose Go back… to try again'; fi
}
check 'A step ended in a conflict' conflicted
check 'After its release, the controller has caught up' replica_set_wants 4
predicted 2 'Ask what its cache held' \
  'It acted on its cache, and a later reconcile corrected that'
