. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
tried() { not kubectl get pod green && prints GET kubectl logs blue; }
answer_when tried
check 'Only one endpoint is left in the rules' has_rules 1
