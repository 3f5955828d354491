set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 3
first_exists
