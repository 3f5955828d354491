. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'Only one endpoint is left in the rules' has_rules 1
