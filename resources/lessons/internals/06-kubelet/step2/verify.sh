. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'The kubelet has reported a restart' saying 'It has reported none. Stop the container, then choose Step' \
  satisfies pod/web '.status.containerStatuses[0].restartCount > 0'
