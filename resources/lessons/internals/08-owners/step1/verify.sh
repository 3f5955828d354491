. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'All three objects are gone' nothing_left
