. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'The pods are back' has_pods 3
