. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'controlplane has a rule for blue' has_rules 1
predicted node01 'Read the responses from before your step' \
  "The address is rewritten on the client's node, by that node's own rules"
