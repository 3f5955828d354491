. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'Only one endpoint is left in the rules' has_rules 1
predicted some 'Read the codes from before your step' \
  'The iptables rules pick an endpoint at random, and do not try another'
