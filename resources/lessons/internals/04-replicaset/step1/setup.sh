set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 1
replica_set web 'app: web'
delete_pods 3
