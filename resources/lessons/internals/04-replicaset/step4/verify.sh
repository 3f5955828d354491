. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'The ReplicaSet has adopted your pods' \
  saying 'It owns \([.items[].metadata | select(.ownerReferences) | .name] | words). Without an owner: \([.items[].metadata | select(.ownerReferences | not) | .name] | words)' \
  satisfies pods '[.items[].metadata | select(.ownerReferences and .generateName != "cache-")] | length >= 2'
released() { not orrery-debug held replicaset-controller || found 'It is held'; }
check 'The controller is released' released
guard 'The ReplicaSet wants three pods' equals 3 replicaset/cache .spec.replicas
# With a stale cache, it may create a pod and delete it at once. That is not the learner's doing.
guard 'The controller creates no pods' saying 'These are its own: \([.items[].metadata | select(.generateName == "cache-").name] | words)' \
  satisfies pods '[.items[].metadata | select(.generateName == "cache-" and .deletionTimestamp == null)] | length <= 1'
guard 'The controller keeps all of your pods' saying 'You created too many, and it deleted one' \
  satisfies events 'all(.items[]; .message | test("^Deleted pod: (?!cache-[a-z0-9]{5}$)") | not)' \
  --field-selector "involvedObject.uid=$(field replicaset/cache .metadata.uid 2>/dev/null)"
