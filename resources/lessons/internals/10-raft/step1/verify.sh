. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
written() { prints green etcdctl --command-timeout=1s get /colour || found 'The key /colour is not green'; }
check 'The leader was stopped' stopped controlplane-3
check 'You sent the write' written
