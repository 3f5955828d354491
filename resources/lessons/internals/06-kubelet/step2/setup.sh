set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 2
new_web
orrery-debug hold kubelet/node01
