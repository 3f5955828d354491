. /opt/orrery/lesson.sh
check 'Pod waiting exists and has no node' \
  saying 'It was given \(.spec.nodeName), so the scheduler was running. Delete the pod, and stop the scheduler first' \
  equals '' pod/waiting .spec.nodeName
