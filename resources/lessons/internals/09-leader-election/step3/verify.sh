. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
reacted() { not unchanged "${restarts[@]}" || found 'No scheduler has noticed a lost Lease yet'; }
check 'Another scheduler leads' leader_changed kube-scheduler
check 'The old leader has noticed' reacted
