. /opt/orrery/lesson.sh
restarted() {
  # Continuing the lesson restarts every container too, but with another reason.
  kubectl get pods -l app=web -o jsonpath='{..lastState.terminated.reason}' | grep -qE 'Completed|Error' ||
    found 'No container of web has stopped and been restarted'
}
check 'A container was restarted' restarted
