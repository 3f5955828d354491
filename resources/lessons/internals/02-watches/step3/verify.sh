. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
conflicted() { prints '^default/web conflict' new_steps || found 'Run the command, and then choose Step'; }
in_time() {
  conflicted && return
  # A step empties the queue a moment before it has an outcome.
  { orrery-debug held deployment-controller && prints . orrery-debug queue deployment-controller; } ||
    { sleep 1 && conflicted; } || found 'The controller went on too early'
}
answer_when conflicted
check 'A step ended in a conflict' conflicted
check 'After its release, the controller has caught up' replica_set_wants 4
guard 'The controller waits for your change' in_time
