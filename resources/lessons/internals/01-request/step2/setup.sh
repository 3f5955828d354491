set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 2
new_rules
