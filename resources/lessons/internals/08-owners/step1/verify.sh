. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
answer_when satisfies deployments '.items == []'
check 'All three objects are gone' nothing_left
