. /opt/orrery/rbac-escalation.sh
check 'sam cannot read the Secret' no_secret
still_manages
