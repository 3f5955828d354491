. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'The rollout has begun' sizes '.["nginx:1.27"] > 0'
predicted replicaset 'Look for a pod in the column Wrote' \
  'The new pod is the work of another loop, the ReplicaSet controller'
