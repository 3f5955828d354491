. /opt/orrery/lesson.sh
check 'web has 3 ready replicas' rolled_out deployment/web 3
check 'Its minReadySeconds is 5' \
  saying 'It is \(.spec.minReadySeconds // "not set"). The field belongs directly under spec, in the same column as replicas' \
  equals 5 deployment/web .spec.minReadySeconds
