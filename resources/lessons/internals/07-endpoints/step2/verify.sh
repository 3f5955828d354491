. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
answer_when prints HEAD kubectl logs blue
check 'controlplane has a rule for blue' has_rules 1
