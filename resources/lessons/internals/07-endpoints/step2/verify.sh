. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'controlplane has a rule for blue' has_rules 1
