. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'Another scheduler leads' leader_changed kube-scheduler
check 'Pod next has a node' saying 'It waits for a scheduler' satisfies pod/next .spec.nodeName
