. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'Pod web has a node' saying 'It waits for the scheduler' satisfies pod/web .spec.nodeName
