set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 4
new_web
remember pods '.items[*].metadata.uid' -l app=web
