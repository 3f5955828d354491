. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'Deployment web is gone' saying 'It exists' satisfies deployments '.items == []' -l app=web
check 'The ReplicaSet stays, without an owner' \
  saying '\(if .items == [] then "It is gone" else "It has an owner reference to the Deployment" end)' \
  satisfies replicasets 'any(.items[].metadata; (.ownerReferences | length == 0) and .deletionTimestamp == null)' -l app=web
guard 'The same pod runs' saying 'It was deleted' \
  unchanged pods '.items[*].metadata.uid' -l app=web
