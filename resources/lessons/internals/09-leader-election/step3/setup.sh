set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 3
settle kube-scheduler
remember "${restarts[@]}"
