. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
reacted() { not unchanged "${restarts[@]}" || found 'No scheduler has noticed a lost Lease yet'; }
check 'Another scheduler leads' leader_changed kube-scheduler
check 'The old leader has noticed' reacted
predicted exits 'Read the last line of its log' \
  'Exiting ends all its work at once. The kubelet restarts it, as a standby'
