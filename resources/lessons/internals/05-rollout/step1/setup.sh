set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 1
new_web 0
