. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'The scheduler has placed web' bound web node02
guard 'Pod web waits for the scheduler' not_elsewhere web node02
