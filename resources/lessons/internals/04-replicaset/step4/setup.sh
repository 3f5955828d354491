set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 4
replica_set cache 'app: cache, tier: memory'
delete_pods 2
