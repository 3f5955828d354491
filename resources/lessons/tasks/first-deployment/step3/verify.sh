. /opt/orrery/lesson.sh
check 'api has 1 ready replica' rolled_out deployment/api 1
check 'web is gone' saying 'The Deployment web still exists, with replicas set to \(.spec.replicas). Delete the Deployment itself' \
  equals '' deployment/web .metadata.name --ignore-not-found
check 'Its pods are gone too' saying 'Still there: \([.items[].metadata | select(.deletionTimestamp == null).name] | words)' \
  satisfies replicasets,pods 'all(.items[].metadata; .deletionTimestamp)' -l app=web,pod-template-hash
