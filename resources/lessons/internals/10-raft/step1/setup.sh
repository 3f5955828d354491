set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 1
all_up controlplane-3
eventually etcdctl del /colour
