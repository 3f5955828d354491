. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
written() { prints green etcdctl --command-timeout=1s get /colour || found 'The key /colour is not green'; }
check 'The leader was stopped' stopped controlplane-3
check 'You sent the write' written
predicted succeeds 'Read what etcdctl printed' \
  'Two of three are a quorum. They elected a leader, and both stored the entry'
