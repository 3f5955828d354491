. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
watched() { grep -q '^MODIFIED.*green' /root/events.txt || found 'events.txt has no change yet. Run the three commands in order'; }
check 'You watched from the old version' watched
