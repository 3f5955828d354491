. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'Pod web has a node' saying 'It waits for the scheduler' satisfies pod/web .spec.nodeName
predicted no 'Compare holderIdentity before and after' \
  'A renewed Lease shows that the process is alive, and not that it makes progress'
