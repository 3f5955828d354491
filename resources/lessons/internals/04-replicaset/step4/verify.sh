. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'The ReplicaSet has adopted your pods' \
  saying 'It owns \([.items[].metadata | select(.ownerReferences) | .name] | words). Without an owner: \([.items[].metadata | select(.ownerReferences | not) | .name] | words)' \
  satisfies pods '[.items[].metadata | select(.ownerReferences and .generateName != "cache-")] | length >= 2'
released() { not orrery-debug held replicaset-controller || found 'It is held'; }
check 'The controller is released' released
guard 'The ReplicaSet wants three pods' equals 3 replicaset/cache .spec.replicas
