. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'The rollout has ended' sizes '.["nginx:1.27"] == 3 and .["nginx:1.26"] == 0'
predicted old-down 'Find the event after the new ReplicaSet went to 1' \
  'Four pods is the most, and with four available, one may go'
