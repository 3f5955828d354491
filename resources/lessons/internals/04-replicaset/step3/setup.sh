set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 3
replica_set web 'app: web'
