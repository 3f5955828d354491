. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'Another scheduler leads' leader_changed kube-scheduler
check 'Pod next has a node' saying 'It waits for a scheduler' satisfies pod/next .spec.nodeName
predicted 15 'Read the time after "real"' \
  'A standby cannot tell dead from slow, so it waits until the Lease has expired'
